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
    void theNextTaskIsShownInFullAndEachOtherHasALine() {
        ItemReport stub = task("leave", 0, check("leave.a", Outcome.CRASHED, Messages.found("it returned null")));

        assertThat(screen(report(DONE, NEXT, LATER, stub)))
                .contains(
                        "probe_cycle.a  FAILED  essential",
                        "refutation.a  FAILED: S1",
                        "leave.a  CRASHED: it returned null",
                        "--all-failures",
                        "Next: task 2")
                .containsOnlyOnce("essential:");
    }

    @Test
    void aTaskThatFailsItsEssentialCheckHasOnlyThatLine() {
        ItemReport leave = task("leave", 0, broken("leave.a", "L1"), broken("leave.b", "L2"));

        assertThat(screen(report(NEXT, leave))).contains("leave.a").doesNotContain("leave.b");
    }

    @Test
    void aTaskHasItsLineAlsoIfItsCauseIsShownElsewhere() {
        assertThat(screen(report(NEXT, task("leave", 2, broken("leave.b", "P1")))))
                .contains("\n  leave.b  FAILED");
    }

    @Test
    void aGuaranteeThatNoFailureExplainsIsNext() {
        GradeReport report = report(DONE, task("leave", 4, broken("leave.b", "L2")))
                .withGuarantees(List.of(check(GUARANTEE, Outcome.CRASHED, Messages.found("tick() threw"))));

        assertThat(screen(report)).contains("tick() threw", "leave.b  FAILED: L2", "Next: " + GUARANTEE);
    }

    @Test
    void guaranteesThatNeedAnUnwrittenTaskAreCountedButFilesStayComplete() {
        GradeReport report = report(DONE, NEXT, LATER)
                .withGuarantees(List.of(check(GUARANTEE, Outcome.FAILED, Messages.found("node5 lives on"))));

        assertThat(screen(report))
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
        assertThat(screen(report)).startsWith("not done: 4.0 of 5").endsWith("not done (1 of 2 checks failed)\n");
        assertThat(screen(report(DONE))).startsWith("done: 5.0 of 5");
    }

    @Test
    void aTaskThatIsDoneLeadsToTheNext() {
        assertThat(screen(report(DONE))).contains("Next: task 2, probe_cycle\n");
        assertThat(screen(report(NEXT))).doesNotContain("Next:");
    }

    @Test
    void theHeadlineNamesASymptomOnlyWithEnoughPoints() {
        Failure symptom =
                Failure.ofRule("P4", "PingReqs", "none", Optional.empty()).asSymptom();
        Message message = new Message(Optional.empty(), symptom, Optional.empty(), Optional.of("A"), Optional.empty());
        ItemReport relays =
                task("indirect_probe", 0, check("indirect_probe.silence-asks-the-relays", Outcome.FAILED, message));
        GradeReport unfinished = report(DONE, relays, LATER);
        GradeReport finished = report(
                DONE,
                task("probe_cycle", 9, broken("probe_cycle.b", "P1")),
                relays,
                task("refutation", 15, check("refutation.a", Outcome.PASSED)));

        assertThat(unfinished.works()).isFalse();
        assertThat(screen(unfinished)).startsWith("not passed: 5.0 of 30. Task 5 is next");
        assertThat(ReportFiles.of(unfinished, "exercise", 1).values())
                .noneMatch(file -> file.contains("makes classic"));
        assertThat(screen(finished))
                .startsWith("not passed: 29.0 of 40. Task 5 prevents a pass: no indirect probe (classic mistake A)\n")
                .contains("Next: task 5");
    }

    private static String screen(GradeReport report) {
        return TextReport.of(report, Paint.PLAIN, "exercise", 1);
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
