package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.GradeKey;
import gossipkit.grading.instructor.mutation.Samples;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes all implementations that tests are run on in one lab, each in the same package. */
public final class Implementations {

    private final KitFolder kit;
    private final Lab lab;
    private final Subjects subjects;
    private final Map<KnownMutant, Implementation> mutants = new HashMap<>();
    private List<Implementation> right;

    /** @param kit has the reference, its variants and its mutants, or else nothing can be made */
    public Implementations(KitFolder kit, Lab lab) {
        this.kit = kit;
        this.lab = lab;
        this.subjects = new Subjects(kit);
    }

    /**
     * What the reference is made of.
     *
     * @throws UsageError if this kit has none
     */
    public SubjectSources reference() {
        try {
            return subjects.reference(lab).sources();
        } catch (Ungradable why) {
            throw new GraderFault("the reference cannot be read: " + why.reason(), why);
        }
    }

    /** The right ones, the reference first. */
    public List<Implementation> right() {
        if (right == null) {
            right = Samples.right(lab, kit).stream()
                    .map(sources -> of(sources, Optional.empty()))
                    .toList();
        }
        return right;
    }

    /** A mutant of the catalogue. */
    public Implementation of(KnownMutant mutant) {
        return mutants.computeIfAbsent(mutant, first -> of(sourcesOf(mutant), Optional.of(mutant)));
    }

    private SubjectSources sourcesOf(KnownMutant mutant) {
        try {
            return subjects.mutant(mutant).sources();
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    /** Changes whenever a right implementation or one of those mutants does. */
    String hash(List<KnownMutant> some) {
        Sha256 hash = new Sha256();
        Stream.concat(Samples.right(lab, kit).stream(), some.stream().map(this::sourcesOf))
                .forEach(sources -> hash.addPart(sources.name()).addPart(GradeKey.hash(sources)));
        return hash.hex();
    }

    /** Sources of the kit's own, with that mistake in them or none. */
    public Implementation of(SubjectSources sources, Optional<KnownMutant> mutant) {
        try {
            return new Implementation(sources.name(), mutant, compiled(sources));
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    private CompiledSubject compiled(SubjectSources sources) throws Ungradable {
        TreeMap<String, String> files = new TreeMap<>(sources.files());
        files.replaceAll((file, text) -> inLearnersPackage(text, lab));
        return subjects.compileWithoutLines(new SubjectSources(sources.name(), lab, files));
    }

    /** A source file of the reference, moved into the package of the learner's class. */
    static String inLearnersPackage(String text, Lab lab) {
        return text.replace("gossipkit.solution." + lab, "gossipkit.exercise." + lab);
    }
}
