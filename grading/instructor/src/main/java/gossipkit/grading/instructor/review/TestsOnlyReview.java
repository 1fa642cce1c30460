package gossipkit.grading.instructor.review;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.exam.OwnTestsReport;
import gossipkit.grading.instructor.exam.OwnTestsText;
import java.nio.file.Path;
import java.util.Optional;

/** Grades the teacher's tests and those of the starter as submissions to a lab in which learners write only tests. */
final class TestsOnlyReview {
    private static final long SEED = 1;

    private TestsOnlyReview() {}

    static Finding review(KitFolder kit, Lab lab) {
        OwnTestsGrader grader = new OwnTestsGrader(kit, lab);
        try (IsolatedTests sandbox = IsolatedTests.start()) {
            SubjectSources teachers =
                    new SubjectSources("your tests", lab, lab.project().tests(true));
            OwnTestsReport model = grader.grade(teachers, SEED, sandbox, Progress.NONE);
            Points ofStarter = testsIn(kit.exercise(lab), lab)
                    .map(tests ->
                            grader.grade(tests, SEED, sandbox, Progress.NONE).score())
                    .orElse(Points.ZERO);
            return new Finding(
                            "your tests get 100, and the starter's do not pass",
                            model.score().equals(OwnTestsReport.MAX)
                                    && ofStarter.compareTo(Points.of(lab.passMark())) < 0,
                            OwnTestsText.result(model) + "; the starter gets " + ofStarter)
                    .blaming(
                            kit.rootOf(lab),
                            "kit grade-tests shows why. Correct the tests, or delete the mutants that should not count");
        }
    }

    private static Optional<SubjectSources> testsIn(Path starter, Lab lab) {
        try {
            return Optional.of(OwnTests.find(starter.toString(), Optional.of(lab)));
        } catch (Ungradable noTests) {
            noTests.requireSubjectAtFault();
            return Optional.empty();
        }
    }
}
