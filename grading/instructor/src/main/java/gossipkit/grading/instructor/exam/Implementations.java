package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.TrustedCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.Implementation;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.CourseLab;
import java.util.List;
import java.util.stream.Stream;

/** Makes the implementations that tests are run on in one lab. */
public final class Implementations {

    static final String REFERENCE = "the reference";

    private final KitFolder kit;
    private final Lab lab;
    private final Subjects subjects;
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

    /**
     * All right ones, the reference first, and those wrong ones.
     *
     * @param wrong sources of the kit's own
     * @param original the name of the right one that they were made from
     */
    public synchronized TestBench bench(List<SubjectSources> wrong, String original) {
        List<SubjectSources> missing = right == null ? new CourseLab(kit, lab).solutions() : List.of();
        List<Implementation> made = new TrustedCompiler()
                .compile(Stream.concat(missing.stream(), wrong.stream()).toList()).stream()
                        .map(Implementation::new)
                        .toList();
        right = right == null ? made.subList(0, missing.size()) : right;
        Implementation named = right.stream()
                .filter(one -> one.name().equals(original))
                .findFirst()
                .orElseThrow(() -> new GraderFault("the lab " + lab + " lacks " + original));
        return new TestBench(reference(), right, named, made.subList(missing.size(), made.size()));
    }

    /** The same with wrong ones that were made from the reference, or from nothing. */
    public TestBench bench(List<SubjectSources> wrong) {
        return bench(wrong, REFERENCE);
    }

    /** The same with mutants of the catalogue, each named by its id. */
    TestBench benchOf(List<KnownMutant> mutants) {
        return bench(mutants.stream()
                .map(mutant -> sourcesOf(mutant).named(mutant.id()))
                .toList());
    }

    private SubjectSources sourcesOf(KnownMutant mutant) {
        return Ungradable.orFault(() -> subjects.mutant(mutant).sources());
    }

    /** Changes whenever a right implementation or one of those mutants does. */
    String hash(List<KnownMutant> some) {
        Sha256 hash = new Sha256();
        Stream.concat(
                        new CourseLab(kit, lab).solutions().stream(),
                        some.stream().map(this::sourcesOf))
                .forEach(sources -> hash.addPart(sources.name()).addPart(sources.codeHash()));
        return hash.hex();
    }

    /** A source file of the reference, moved into the package of the learner's class. */
    static String inLearnersPackage(String text, Lab lab) {
        return text.replace(SubjectPackage.ofReference(lab), SubjectPackage.ofLearners(lab));
    }
}
