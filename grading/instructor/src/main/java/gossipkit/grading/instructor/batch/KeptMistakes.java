package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.classroom.KnownMistakes;
import gossipkit.grading.instructor.classroom.KnownMistakes.KnownMistake;
import gossipkit.grading.instructor.mutation.MutantResult;
import gossipkit.grading.instructor.mutation.MutantRun;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Grades the mutants of this kit, once for each suite, seed and catalogue. They could come with the kit, for one seed
 * and until the next change of any check; here they are never out of date.
 */
public final class KeptMistakes {

    private final Supplier<List<KnownMutant>> mutants;
    private final Subjects subjects = new Subjects();
    private final Grader grader;
    private final Progress progress;
    private final Consumer<String> notices;

    /**
     * @param mutants the catalogue; submissions are compared with mistakes in the exercise itself
     * @param grader need not explain failures
     * @param progress told about each that is done
     * @param notices told why kept results cannot be used
     */
    public KeptMistakes(
            Supplier<List<KnownMutant>> mutants, Grader grader, Progress progress, Consumer<String> notices) {
        this.mutants = mutants;
        this.grader = grader;
        this.progress = progress;
        this.notices = notices;
    }

    /**
     * At which checks the mutants fail.
     *
     * @param seed of the batch
     * @param kept the folder for what later calls need not find out again
     * @return none if this kit has no mutants
     * @throws GraderFault if a mutant cannot be graded
     */
    public KnownMistakes known(Seed seed, Path kept) {
        List<KnownMutant> catalogue;
        try {
            catalogue = KnownMutants.ofBase(mutants.get());
        } catch (UsageError none) {
            return KnownMistakes.absent(none.getMessage());
        }
        String file = "mutants-" + hash(catalogue) + "-" + seed + ".json";
        KeptFolder folder = new KeptFolder(kept, notices);
        List<String> earlier = folder.names().stream()
                .filter(name -> name.matches("mutants-[0-9a-f]+-" + seed + "\\.json"))
                .toList();
        if (!earlier.isEmpty() && !earlier.contains(file)) {
            folder.tellOutdated("the mutants");
        }
        return folder.find(file, KnownMistakes.class, "the mutants").orElseGet(() -> {
            KnownMistakes found = grade(catalogue, seed.value());
            folder.keep(file, found);
            return found;
        });
    }

    private KnownMistakes grade(List<KnownMutant> catalogue, long seed) {
        return KnownMistakes.of(new MutantRun(subjects, grader, seed, 1)
                .results(catalogue, progress).stream()
                        .map(KeptMistakes::mistake)
                        .toList());
    }

    private static KnownMistake mistake(MutantResult result) {
        return new KnownMistake(result.mutant().id(), result.mutant().title(), result.killedBy());
    }

    /** Of all that decides what they fail at, but for the seed. */
    private String hash(List<KnownMutant> catalogue) {
        Sha256 hash = new Sha256().addPart(SuiteHash.ofKit());
        for (KnownMutant mutant : catalogue) {
            hash.addPart(mutant.id()).addPart(mutant.title()).addPart(GradeKey.hash(sources(mutant)));
        }
        return hash.hex();
    }

    private SubjectSources sources(KnownMutant mutant) {
        try {
            return subjects.mutant(mutant).sources();
        } catch (Ungradable why) {
            throw new GraderFault(why.reason(), why);
        }
    }
}
