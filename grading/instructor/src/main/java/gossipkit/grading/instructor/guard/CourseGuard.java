package gossipkit.grading.instructor.guard;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.gradebook.reading.Adjustments;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.mutation.GradedMutants;

/** Rejects course settings under which a lab cannot be marked, before a batch or an autograder package runs. */
public final class CourseGuard {

    private CourseGuard() {}

    /** @throws UsageError if no submission to that lab could get the mark that the course describes */
    public static void require(KitFolder kit, Lab lab) {
        // Throws if a part of the mark has the name of another column of the --adjust table.
        Adjustments.layout(lab.terms());
        if (lab.isTestsOnly() && lab.terms().parts().containsKey("code")) {
            throw new UsageError(
                    lab
                            + ": learners write only tests, so the part \"code\" cannot be graded. In course.yaml, give this lab its own parts, such as {tests: 100}");
        }
        // A kit without the reference, as in a code-only package, grades no tests and needs no mutants.
        if ((lab.isTestsOnly() || lab.terms().parts().containsKey("tests")) && !kit.isLearners()) {
            requireMutants(kit, lab);
        }
    }

    /** @throws UsageError if learners' tests of that lab could earn nothing */
    public static void requireMutants(KitFolder kit, Lab lab) {
        if (new OwnTestsGrader(kit, lab).mutants().isEmpty()) {
            throw new UsageError(lab + ": " + GradedMutants.NONE_LEFT);
        }
    }
}
