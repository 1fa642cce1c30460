package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Subject;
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
 * @param root the folder with the modules of its lab
 */
public record PitTarget(boolean isReference, SubjectSources sources, Path root) {

    private static final String PROOFS = "equivalent-mutations.txt";

    static PitTarget reference(Lab lab, KitFolder kit) {
        try {
            return new PitTarget(true, new Subjects(kit).find(kit.solution(lab)), kit.rootOf(lab));
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    static List<PitTarget> variants(Lab lab, KitFolder kit) {
        return Samples.variants(lab, kit, new Subjects(kit)).stream()
                .map(sources -> new PitTarget(false, sources, kit.rootOf(lab)))
                .toList();
    }

    Lab lab() {
        return sources.lab();
    }

    /** Unique within its lab. */
    String name() {
        return isReference ? "reference" : "variant " + sources.name();
    }

    /** The list of its equivalent mutations, which need not exist. */
    Path proofs() {
        return root.resolve(folder()).resolve(PROOFS);
    }

    /** The same for a reader: from the folder of the kit, or of the course if the lab is its own. */
    public String proofsFile() {
        return shown(folder() + "/" + PROOFS);
    }

    /** How a command line in that folder names it. */
    String argument() {
        return isReference ? Subject.Reference.argumentFor(lab()) : shown(folder());
    }

    private String folder() {
        return isReference ? "solution" : "mutants/variants/" + lab() + "/" + sources.name();
    }

    private String shown(String path) {
        return ActiveCourse.owns(lab().id()) ? "labs/" + lab() + "/" + path : path;
    }
}
