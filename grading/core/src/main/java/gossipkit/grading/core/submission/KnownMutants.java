package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The mutants of this kit. */
public final class KnownMutants {

    private final KitFolder kit;
    private final Optional<MutantModule> module;
    private final SourceScanCache scans = new SourceScanCache();
    private final Map<Lab, List<KnownMutant>> misfits = new ConcurrentHashMap<>();

    /** The mutants on the class path, of the reference in that kit. */
    public KnownMutants(KitFolder kit) {
        this(
                kit,
                ServiceLoader.load(MutantModule.class, MutantModule.class.getClassLoader())
                        .findFirst()
                        .map(KnownMutants::withCourse));
    }

    /** @param module empty in a learner's kit */
    public KnownMutants(KitFolder kit, Optional<MutantModule> module) {
        this.kit = kit;
        this.module = module;
    }

    private static MutantModule withCourse(MutantModule ofKit) {
        SortedMap<Path, String> diffs =
                ActiveCourse.folder().map(CourseFolder::diffs).orElseGet(TreeMap::new);
        // An import runs without the course's own labs.
        diffs.values().removeIf(lab -> !Labs.has(lab));
        return diffs.isEmpty() ? ofKit : ofKit.with(diffs);
    }

    /**
     * Where they come from.
     *
     * @throws UsageError if this kit has no mutants
     */
    public MutantModule module() {
        return module.orElseThrow(() -> new UsageError("this kit has no mutants"));
    }

    /**
     * All that fit their reference, those of the exercise sheet first, those of the bonus too. The published solutions
     * that a course's rules make wrong come last.
     *
     * @throws UsageError if this kit has no mutants, or their catalogue is broken
     */
    public List<KnownMutant> list() {
        Stream<KnownMutant> written =
                module().list().stream().filter(mutant -> !misfits(mutant.lab()).contains(mutant));
        Stream<KnownMutant> published = Labs.namesOfCourse().stream()
                .flatMap(lab -> new PublishedSolution(kit, Labs.of(lab)).asMutant().stream());
        return Stream.concat(written, published).toList();
    }

    /** The kit's mutants that are left out, because a course has changed the code that they change or use. */
    public List<KnownMutant> misfits(Lab lab) {
        if (!ActiveCourse.changesReference(lab.id())) {
            return List.of();
        }
        return misfits.computeIfAbsent(lab, _ -> {
            List<KnownMutant> ofKit = of(lab, module().list()).stream()
                    .filter(mutant -> !kit.diff(mutant).startsWith(kit.diffs(lab)))
                    .toList();
            return module().misfits(kit, lab, ofKit);
        });
    }

    /** Whether that is the id of one of the lab's {@link #misfits}. */
    public boolean isMisfit(Lab lab, String id) {
        return misfits(lab).stream().map(KnownMutant::id).anyMatch(id::equals);
    }

    /** Those of them that change the reference of that lab. */
    public static List<KnownMutant> of(Lab lab, List<KnownMutant> mutants) {
        return mutants.stream().filter(mutant -> mutant.lab().equals(lab)).toList();
    }

    /** Those of them that get the exercise itself wrong. */
    public static List<KnownMutant> ofBase(List<KnownMutant> mutants) {
        return mutants.stream().filter(mutant -> !mutant.bonus()).toList();
    }

    /** Those of that lab that are about neither the bonus nor a dropped task. */
    public static List<KnownMutant> ofGradedTasks(Lab lab, List<KnownMutant> mutants) {
        return ofBase(of(lab, mutants)).stream()
                .filter(mutant -> !lab.terms().drops(mutant.declared()))
                .toList();
    }

    /** @throws UsageError if there is no mutant with that id */
    public KnownMutant known(String id) {
        List<KnownMutant> all = list();
        return all.stream()
                .filter(mutant -> mutant.id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> noSuchMutant(id, all.stream().map(KnownMutant::id).toList()));
    }

    /** The error for an id that is not among those {@code choices}. */
    public UsageError noSuchMutant(String id, List<String> choices) {
        if (module().list().stream().anyMatch(mutant -> mutant.id().equals(id) && isMisfit(mutant.lab(), id))) {
            return new UsageError("the mutant " + id + " is left out, because it does not fit your course's reference");
        }
        return new UsageError("no mutant \"" + id + "\"" + NearestNames.suggest(id, choices));
    }

    /** As {@link #sources}, but with a bonus only if the mistake is there. */
    public SubjectSources gradedSources(KnownMutant mutant) throws Ungradable {
        SubjectSources sources = sources(mutant);
        return mutant.bonus() ? sources : sources.base(scans);
    }

    /**
     * The reference with that mistake in it.
     *
     * @throws Ungradable if its diff does not fit the reference, or the disk fails: no fault of the mutant's
     */
    public SubjectSources sources(KnownMutant mutant) throws Ungradable {
        if (mutant.isPublishedSolution()) {
            return new PublishedSolution(kit, mutant.lab()).sources();
        }
        String name = mutant.argument();
        try {
            return new SubjectSources(name, mutant.lab(), module().sources(mutant, kit.solution(mutant.lab())));
        } catch (UsageError misfit) {
            throw new Ungradable(
                    Verdict.GRADER_ERROR,
                    name,
                    misfit.getMessage() + "\nIf the reference has changed, run: kit mutants --refresh --lab "
                            + mutant.lab());
        } catch (IOException e) {
            throw new Ungradable(Verdict.GRADER_ERROR, name, name + " cannot be made: " + e.getMessage());
        }
    }
}
