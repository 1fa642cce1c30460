package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.GradeKey;
import gossipkit.grading.instructor.batch.KeptFolder;
import gossipkit.grading.instructor.batch.SuiteHash;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.Mark;
import gossipkit.grading.instructor.exam.OwnTestsReport.OwnTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One {@code kit batch --tests}: grades the own tests of a whole class, and writes reports and marks. */
public final class TestsBatch {

    private final BatchOrder order;
    private final OwnTestsGrader grader;
    private final IsolatedTests isolated;
    private final KeptFolder kept;
    private final String suite;
    private final long seed;
    private int gradedNow;

    /** What a later batch need not find out again. Points are no part of it: what a mutant is worth may change. */
    private record Kept(List<OwnTest> tests) {}

    /**
     * @param grader of the order's lab
     * @param notices told why a kept grade cannot be used
     */
    public TestsBatch(BatchOrder order, OwnTestsGrader grader, IsolatedTests isolated, Consumer<String> notices) {
        this.order = order;
        this.grader = grader;
        this.isolated = isolated;
        this.kept = new KeptFolder(order.kept(), notices);
        this.suite = SuiteHash.ofKit() + grader.hash();
        // Reports tell this seed, and tests can print what it gives them: it must not lead back to a hidden one.
        this.seed = order.seed()
                .told()
                .orElseGet(() ->
                        new Sha256().add(order.seed().value() + " own tests").number());
    }

    /**
     * Grades what has no grade yet, and writes all results.
     *
     * @param listener told how far it is, in a line
     * @throws gossipkit.grading.core.base.UsageError if the results cannot be written
     */
    public TestsClassReport run(List<Submission> submissions, Gradebook gradebook, Consumer<String> listener) {
        OutputFolder out = new OutputFolder(order.out());
        BatchLock lock = new BatchLock(order.out());
        try (lock) {
            List<TestsClassReport.Row> rows = new ArrayList<>();
            for (Submission submission : submissions) {
                String standing = "submission " + (rows.size() + 1) + " of " + submissions.size();
                OwnTestsReport report = grade(
                        submission, (done, total) -> listener.accept(standing + ", run " + done + " of " + total));
                enter(submission, report, gradebook);
                rows.add(new TestsClassReport.Row(submission.name(), submission.folder(), report));
            }
            TestsClassReport all = new TestsClassReport(order, rows, gradebook.problems());
            all.write(out);
            gradebook.write(out);
            return all;
        }
    }

    /** How many submissions had no kept grade. */
    public int gradedNow() {
        return gradedNow;
    }

    private OwnTestsReport grade(Submission submission, Progress progress) {
        try {
            return grade(submission.readTests(order.lab()), progress);
        } catch (Ungradable why) {
            return OwnTestsReport.notGraded(order.lab(), why, seed, isolated.isolation());
        } catch (GraderFault fault) {
            Ungradable why = new Ungradable(Verdict.GRADER_ERROR, submission.name(), fault.getMessage());
            return OwnTestsReport.notGraded(order.lab(), why, seed, isolated.isolation());
        }
    }

    private OwnTestsReport grade(SubjectSources tests, Progress progress) {
        String file = "tests-"
                + new Sha256()
                        .addPart(GradeKey.hash(tests))
                        .addPart(suite)
                        .addPart("seed " + seed)
                        .hex() + ".json";
        Optional<Kept> earlier = kept.find(file, Kept.class, OwnTestsReport.harmless(tests.name()));
        if (earlier.isPresent()) {
            return grader.report(tests.name(), seed, isolated, earlier.get().tests());
        }
        gradedNow++;
        OwnTestsReport report = grader.grade(tests, seed, isolated, progress);
        if (report.verdict() == Verdict.GRADED) {
            kept.keep(file, new Kept(report.tests()));
        }
        return report;
    }

    private void enter(Submission submission, OwnTestsReport report, Gradebook gradebook) {
        String name = submission.name();
        String result = OwnTestsText.result(report);
        if (report.verdict().hasScore()) {
            gradebook.enter(
                    name,
                    feedback -> Mark.of(
                            report.score(), result, feedback, order.lab().passMark()));
        } else {
            gradebook.withhold(name, result);
        }
        OwnTestsFiles.write(
                report,
                new Feedback(gradebook.adjustmentsOf(name), List.of()),
                new OutputFolder(order.out().resolve("reports").resolve(submission.folder())));
    }
}
