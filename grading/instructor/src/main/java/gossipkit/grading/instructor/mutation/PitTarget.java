package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;

/**
 * A correct implementation that PIT mutates: the reference of a lab, or one of its variants.
 *
 * @param isReference whether it is the reference
 * @param sources its files; a variant's have the name of their folder
 * @param proofs the list of its equivalent mutations, which need not exist
 */
record PitTarget(boolean isReference, SubjectSources sources, Path proofs) {

    private static final String PROOFS = "equivalent-mutations.txt";

    static PitTarget reference(Lab lab, KitFolder kit) {
        try {
            SubjectSources sources = new Subjects(kit).find(kit.solution(lab));
            return new PitTarget(true, sources, kit.root().resolve("solution").resolve(PROOFS));
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    static List<PitTarget> variants(Lab lab, KitFolder kit) {
        return Samples.variants(lab, kit, new Subjects(kit)).stream()
                .map(sources -> new PitTarget(
                        false,
                        sources,
                        kit.variants(lab).resolve(sources.name()).resolve(PROOFS)))
                .toList();
    }

    Lab lab() {
        return sources.lab();
    }

    /** Unique within its lab. */
    String name() {
        return isReference ? "reference" : "variant " + sources.name();
    }
}
