package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.Roster;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
    @Tag("exhaustive")
    void eachSubmissionGetsAReportAndAMarkAndASecondBatchGradesNothing() {
        for (String name : List.of("ada", "twin")) {
            handIn(name + "/ReplicatedSetTest.java", Specimens.exampleOf(LAB));
            handIn(name + "/IdleTest.java", ASSERTS_NOTHING);
        }
        handIn("<b>/ReplicatedSet.java", "package gossipkit.exercise.sets; class ReplicatedSet {}");
        Path out = folder.resolve("out");
        OwnTestsGrader grader = new OwnTestsGrader(
                Specimens.KIT, LAB, Specimens.mutants("an-old-state-brings-back-the-removed", "merge-adds-the-counts"));

        try (IsolatedTests isolated = IsolatedTests.start()) {
            assertThat(gradedByABatch(out, grader, isolated)).isOne();
            assertThat(gradedByABatch(out, grader, isolated)).isZero();
        }

        assertThat(out.resolve("grades.csv"))
                .content()
                .contains("ada,50.0,1,2,0,GRADED", "twin,50.0,", "<b>,0.0,,,,NOT_FOUND");
        assertThat(out.resolve("final.csv")).content().contains("ada,ada,50.0,50.0,false");
        assertThat(out.resolve("found.csv")).content().contains("merge-adds-the-counts,C3,50.0,0");
        assertThat(out.resolve("class.html")).content().contains("&lt;b&gt;", "reports/ada/tests.txt", "2 of 2");
        assertThat(out.resolve("reports/twin/tests.txt"))
                .content()
                .contains("tests in twin, lab sets", "0  IdleTest.onlyCalls", "1  ReplicatedSetTest.")
                .doesNotContain(Long.toString(HIDDEN.value()));
    }

    private void handIn(String path, String text) {
        OutputFolder.writeFile(folder.resolve("in").resolve(path), text);
    }

    private int gradedByABatch(Path out, OwnTestsGrader grader, IsolatedTests isolated) {
        BatchOrder order = new BatchOrder(LAB, folder.resolve("in"), out, HIDDEN, "process", 1, false, false);
        List<Submission> all = Submissions.in(order.folder(), out).all();
        TestsBatch batch = new TestsBatch(order, grader, isolated, notice -> {});
        batch.run(all, new Gradebook(Roster.of(all), Optional.empty(), all, LAB.passMark()), standing -> {});
        return batch.gradedNow();
    }
}
