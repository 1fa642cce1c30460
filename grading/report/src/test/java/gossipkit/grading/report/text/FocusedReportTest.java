package gossipkit.grading.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.report.platform.ReportFiles;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The report of a learner who works task by task. */
class FocusedReportTest {

    private static final ItemReport DONE = task("bootstrap", 5, check("bootstrap.a", Outcome.PASSED));
    private static final ItemReport NEXT = task("probe_cycle", 0, broken("probe_cycle.a", "P1"));
    private static final ItemReport LATER = task("refutation", 0, broken("refutation.a", "S1"));
    private static final String GUARANTEE = "guarantee.every-crash-is-noticed";

    @Test
    void theNextTaskIsShownInFullAndALaterOneByItsRules() {
        assertThat(withTodos(report(DONE, NEXT, LATER)))
                .contains("probe_cycle.a  FAILED  essential", "look unwritten, and fail on rule S1\n", "--all-failures")
                .doesNotContain("refutation.a");
    }

    @Test
    void aTaskWithoutATodoOrWithPointsIsNotShortened() {
        assertThat(TextReport.focused(report(DONE, NEXT, LATER), Paint.PLAIN, "exercise", 1, NEXT.item()::equals))
                .contains("refutation.a");
        assertThat(withTodos(report(DONE, NEXT, task("refutation", 4, broken("refutation.a", "S1")))))
                .contains("refutation.a");
    }

    @Test
    void aRuleThatAlsoFailsInAWrittenTaskIsNotShortened() {
        assertThat(withTodos(report(NEXT, LATER, task("leave", 2, broken("leave.a", "S1")))))
                .contains("refutation.a", "1 more like it");
    }

    @Test
    void aCrashIsNeverShortened() {
        GradeReport report = report(
                        NEXT, task("leave", 0, check("leave.a", Outcome.CRASHED, Messages.found("it threw"))))
                .withGuarantees(List.of(check(GUARANTEE, Outcome.CRASHED, Messages.found("tick threw"))));

        assertThat(withTodos(report)).contains("leave.a  CRASHED", "tick threw");
    }

    @Test
    void guaranteesThatNeedAnUnwrittenTaskAreCountedButFilesStayComplete() {
        GradeReport report = report(DONE, NEXT, LATER)
                .withGuarantees(List.of(check(GUARANTEE, Outcome.FAILED, Messages.found("node5 lives on"))));

        assertThat(withTodos(report))
                .doesNotContain("node5")
                .endsWith("not passed (too few points; guarantees: 1 broken)\n");
        assertThat(ReportFiles.of(report, "exercise", 1))
                .extractingByKeys("report.txt", "report.json", "report.html", "report.md")
                .allSatisfy(file -> assertThat(file).contains("node5 lives on", "refutation.a"));
    }

    @Test
    void oneTaskIsDoneOnlyIfAllItsChecksPass() {
        GradeReport report = report(task("leave", 4, check("leave.a", Outcome.PASSED), broken("leave.b", "L2")));

        assertThat(report.passed()).isTrue();
        assertThat(withTodos(report)).startsWith("not done: 4.0 of 5").endsWith("not done (1 of 2 checks failed)\n");
        assertThat(withTodos(report(DONE))).startsWith("done: 5.0 of 5");
    }

    @Test
    void aTaskThatIsDoneLeadsToTheNextIfThatHasATodo() {
        assertThat(withTodos(report(DONE))).contains("Next: task 2, probe_cycle\n");
        assertThat(withTodos(report(NEXT))).doesNotContain("Next:");
        assertThat(TextReport.focused(report(DONE), Paint.PLAIN, "exercise", 1, task -> false))
                .doesNotContain("Next:");
    }

    @Test
    void aClassicMistakeOfAnUnwrittenTaskIsExplainedAtTheTop() {
        Message mistake = new Message(
                Optional.of(Swim.rule("P4")),
                Failure.of("no PingReq"),
                Optional.empty(),
                Optional.of("no indirect probe (A)"),
                Optional.empty());
        CheckReport check = check("indirect_probe.a", Outcome.FAILED, mistake);

        assertThat(withTodos(report(DONE, task("indirect_probe", 0, check))))
                .contains("seed 1\n  Task 5 still has a TODO");
        assertThat(withTodos(report(DONE, task("indirect_probe", 4, check)))).doesNotContain("still has a TODO");
    }

    private static String withTodos(GradeReport report) {
        return TextReport.focused(report, Paint.PLAIN, "exercise", 1, task -> true);
    }

    private static GradeReport report(ItemReport... tasks) {
        GradeHeader header = new GradeHeader("1.0.0", Swim.LAB, "exercise", OptionalLong.of(1), Isolation.NONE);
        return new GradeReport(header, Verdict.GRADED, Optional.empty(), List.of(tasks), "");
    }

    private static ItemReport task(String id, int points, CheckReport... checks) {
        return new ItemReport(Swim.item(id), Points.of(points), List.of(checks));
    }

    private static CheckReport broken(String id, String rule) {
        return check(id, Outcome.FAILED, Messages.broken(Swim.rule(rule), "one", "another"));
    }

    private static CheckReport check(String id, Outcome outcome, Message... message) {
        return new CheckReport(
                id,
                id.endsWith(".a"),
                false,
                List.of(),
                outcome,
                List.of(),
                Stream.of(message).findFirst(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }
}
