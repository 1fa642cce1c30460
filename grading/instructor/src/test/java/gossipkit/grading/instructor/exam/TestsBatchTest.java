package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.reading.Schemes;
import gossipkit.grading.gradebook.reading.SubmissionDownload;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.BatchPipeline;
import gossipkit.grading.instructor.batch.BatchResult;
import gossipkit.grading.instructor.batch.GradeKey;
import gossipkit.grading.instructor.batch.GradeRequest;
import gossipkit.grading.instructor.batch.Job;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.batch.TestsGrade;
import gossipkit.grading.report.marking.MarkingScheme;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestsBatchTest {

    private static final Lab LAB = Labs.of("sets");
    private static final Seed HIDDEN = new Seed(987_654_321, Optional.of("fingerprint"));

    private static final String ASSERTS_NOTHING = """
            package gossipkit.exercise.sets;
            class IdleTest {
                @org.junit.jupiter.api.Test void onlyCalls() { new ReplicatedSet("a").add("milk"); }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    @Tag("ci")
    void eachSubmissionGetsAReportAndAMarkAndASecondBatchGradesNothing() {
        for (String name : List.of("ada", "twin")) {
            handIn(name + "/ReplicatedSetTest.java", Specimens.exampleOf(LAB));
            handIn(name + "/IdleTest.java", ASSERTS_NOTHING);
        }
        handIn("<b>/ReplicatedSet.java", "package gossipkit.exercise.sets; class ReplicatedSet {}");
        Path out = folder.resolve("out");
        OwnTestsGrader grader = new OwnTestsGrader(Specimens.KIT, LAB);
        try (IsolatedTests isolated = IsolatedTests.start()) {
            TestsWorker worker = new TestsWorker(Specimens.KIT, () -> isolated);
            assertThat(gradedByABatch(out, grader, worker)).isOne();
            assertThat(gradedByABatch(out, grader, worker)).isZero();
        }

        assertThat(out.resolve("grades.csv"))
                .content()
                .containsPattern("ada,([1-9][.\\d]+),\\d+,2,0,GRADED.*\\s+twin,\\1,")
                .contains("<b>,0.0,,,,NOT_FOUND");
        assertThat(out.resolve("final.csv")).content().containsPattern("ada,ada,[1-9]");
        assertThat(out.resolve("found.csv")).content().containsPattern("merge-adds-the-counts,C3,[.\\d]+,0");
        assertThat(out.resolve("class.html"))
                .content()
                .contains("&lt;b&gt;", "reports/ada/tests.html", "2 of 2", "merge-adds-the-counts");
        assertThat(out.resolve("reports/twin/tests.txt"))
                .content()
                .contains("tests in twin, lab sets", "0  IdleTest.onlyCalls", "C3-1: survives")
                .doesNotContain(Long.toString(HIDDEN.value()), "merge-adds-the-counts");
    }

    @Test
    void aWorkerRunsTheMutantsThatTheBatchHasChosen() {
        handIn("ada/IdleTest.java", ASSERTS_NOTHING);
        Path out = folder.resolve("out");
        OwnTestsGrader ofOne = new OwnTestsGrader(Specimens.KIT, LAB, Specimens.mutants("merge-adds-the-counts"));

        gradedByABatch(out, ofOne, new TestsWorker(Specimens.KIT, IsolatedTests::start));

        assertThat(out.resolve("reports/ada/tests.txt")).content().contains("0 of 1 mutants killed");
    }

    @Test
    void aWorkerWithOtherMutantsGivesNoScore() {
        GradeRequest request = new GradeRequest(
                new GradeKey("sources", "suite", HIDDEN, "process"),
                LAB.id(),
                new TreeMap<>(Map.of("IdleTest.java", ASSERTS_NOTHING)),
                Optional.of("the hash of another kit's mutants"),
                List.of("merge-adds-the-counts"),
                List.of(),
                LAB.java(),
                /* byPage= */ false);

        TestsGrade grade = new TestsWorker(Specimens.KIT, IsolatedTests::start).grade(request, HIDDEN);

        assertThat(grade.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(grade.reason().orElseThrow()).contains("use the same kit");
    }

    private void handIn(String path, String text) {
        OutputFolder.writeFile(folder.resolve("in").resolve(path), text);
    }

    private int gradedByABatch(Path out, OwnTestsGrader grader, TestsWorker worker) {
        BatchOrder order = new BatchOrder(
                LAB, folder.resolve("in"), new RecordedFolder(out, new Backups()), HIDDEN, "process", 1, false, false);
        List<Submission> all = Submissions.in(order.folder(), out).all();
        Gradebook gradebook = Schemes.plainGradebook(
                SubmissionDownload.in(order.folder(), Optional.empty()), MarkingScheme.Work.TESTS);
        TestsReports reports = new TestsReports(order, grader, gradebook, true);
        try (BatchPipeline pipeline = new BatchPipeline(order, reports, progress -> {}, notice -> {})) {
            BatchResult result = pipeline.run(all, (jobs, answers) -> {
                for (Job job : jobs) {
                    answers.graded(job, worker.grade(assertDoesNotThrow(job::request), HIDDEN));
                }
            });
            pipeline.finish(all);
            return result.gradedNow().size();
        }
    }
}
