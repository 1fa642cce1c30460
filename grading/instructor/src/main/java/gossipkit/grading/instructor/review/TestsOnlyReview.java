package gossipkit.grading.instructor.review;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.exam.OwnTestsReport;
import gossipkit.grading.instructor.exam.OwnTestsText;

/** Grades the teacher's tests as a submission to a lab in which learners write only tests. */
final class TestsOnlyReview {
    private static final long SEED = 1;

    private TestsOnlyReview() {}

    static Finding review(KitFolder kit, Lab lab) {
        OwnTestsGrader grader = new OwnTestsGrader(kit, lab);
        try (IsolatedTests sandbox = IsolatedTests.start()) {
            SubjectSources teachers =
                    new SubjectSources("your tests", lab, lab.project().tests(true));
            OwnTestsReport model = grader.grade(teachers, SEED, sandbox, Progress.NONE);

            return new Finding(
                            "your tests get 100", model.score().equals(OwnTestsReport.MAX), OwnTestsText.result(model))
                    .blaming(
                            kit.rootOf(lab),
                            "kit grade-tests shows why. Correct the tests, or delete the mutants that should not count");
        }
    }
}
