package gossipkit.grading.report.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.diagram.Diagrams;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.report.html.ReportPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {

    private static final CheckReport PASSED = check("bootstrap.joins", true, Outcome.PASSED, null);
    private static final CheckReport BROKEN = new CheckReport(
            "refutation.dead-claim-is-refuted",
            true,
            false,
            List.of(Swim.rule("S1"), Swim.rule("S2")),
            Outcome.FAILED,
            List.of(Swim.rule("S1")),
            Optional.of(Messages.broken(Swim.rule("S1"), "ALIVE at incarnation 4", "nothing was sent")),
            List.of(
                    "A member hears of its own death like of any other claim.",
                    "Look at your merging when the claim is about yourself.",
                    "Your incarnation becomes one more than that of the claim. You say ALIVE at that incarnation, to"
                            + " the sender."),
            Optional.of("refutation.dead-claim-is-refuted~1~AZpbZYdb"),
            Optional.of(Diagrams.of("leave()")),
            true,
            false,
            Suspects.NONE,
            Optional.empty());
    private static final CheckReport BRIEF = check(
            "refutation.old-claims",
            false,
            Outcome.TIMED_OUT,
            Messages.found("one run did not end within 10 s: is there a loop that never ends?"));
    private static final CheckReport OPEN =
            check("leave.leaves", true, Outcome.CRASHED, Messages.unwritten("TODO 9 (GossipProtocol.java:187)"));

    @Test
    void jsonHasTheKeysOfTheContract() throws IOException {
        assertThat(JsonReport.of(report())).isEqualTo(golden("report.json"));
    }

    @Test
    void textIsWhatALearnerReads() throws IOException {
        assertThat(TextReport.of(report(), Paint.PLAIN, "my project/é", 1)).isEqualTo(golden("report.txt"));
    }

    @Test
    void hintsAreShownUpToTheStepAskedFor() {
        assertThat(TextReport.of(report(), Paint.PLAIN, "exercise", 2))
                .contains("""
                            hint 1    A member hears of its own death like of any other claim.
                            hint 2    Look at your merging when the claim is about yourself.
                            replay    grading/kit\
                        """, "\n  more hints: --hint 3\n  score ");
        assertThat(TextReport.of(report(), Paint.PLAIN, "exercise", 3))
                .contains("""
                            hint 3    Your incarnation becomes one more than that of the claim. You say ALIVE at that
                                      incarnation, to the sender.
                            replay    grading/kit\
                        """)
                .doesNotContain("more hints");
    }

    @Test
    void withAllFailuresEveryBrokenGuaranteeHasItsHint() {
        GradeReport report = report().withGuarantees(List.of(
                brokenGuarantee("every-join-is-noticed", "Follow the newcomer."),
                brokenGuarantee("every-crash-is-noticed", "Follow the timer.")));

        assertThat(TextReport.of(report, Paint.PLAIN, "exercise", 1)).doesNotContain("Follow the timer.");
        assertThat(TextReport.withAllFailures(report, Paint.PLAIN, "exercise", 1))
                .contains("Follow the newcomer.", "Follow the timer.");
    }

    @Test
    void ofOneRuleTheShortestRunOfOneMemberIsToldUnlessTheEssentialOneFails() {
        CheckReport cluster = drawn("leave.cluster", false, false, "a");
        CheckReport far = drawn("leave.far", false, true, "a", "b", "c");
        CheckReport near = drawn("leave.near", false, true, "a", "b");
        CheckReport essential = drawn("leave.essential", true, false, "a", "b", "c", "d");

        assertThat(ids(cluster, far, near)).containsExactly("leave.near");
        assertThat(ids(near, essential)).containsExactly("leave.essential");
    }

    @Test
    void theEarliestTaskIsToldFirstAndEachOtherCauseInALine() {
        GradeReport report = report(
                new ItemReport(
                        Swim.item("ping_ack"),
                        Points.of(2),
                        List.of(broken("ping_ack.a", "P4", 40), broken("ping_ack.b", "P4", 40))),
                new ItemReport(Swim.item("leave"), Points.of(2), List.of(broken("leave.b", "M1", 7))),
                new ItemReport(Swim.item("refutation"), Points.of(14), List.of(broken("refutation.c", "M1", 9))));

        assertThat(TextReport.of(report, Paint.PLAIN, "exercise", 1))
                .containsSubsequence("  ping_ack.a  FAILED\n    rule P4", """
                          Other failures: one bug, or missing code, can cause several
                          leave.b  FAILED: M1, expected one, found another
                          refutation.c  FAILED: M1, expected one, found another (and 1 more like it)
                        """, "--all-failures");
        assertThat(TextReport.withAllFailures(report, Paint.PLAIN, "exercise", 1))
                .containsSubsequence("rule P4", "refutation.c  FAILED\n    rule M1", "fails on rule M1: leave.b");
        assertThat(new ReportPage(report, ReplayCommands.inHandout("exercise"), 1, new Feedback(List.of())).html())
                .containsSubsequence("What broke first", "#ping_ack.a");
    }

    @Test
    void withinATaskAnEssentialCheckIsFirstAndThenTheShortestRun() {
        assertThat(ids(broken("leave.a", "P4", 40), broken("leave.b", "M1", 3), drawn("leave.c", true, true, "a")))
                .containsExactly("leave.c", "leave.b", "leave.a");
    }

    @Test
    void aClassicMistakeIsNamedAlthoughAnEssentialCheckLeadsItsGroup() {
        Message plain = Messages.broken(Swim.rule("P4"), "one", "another");
        Message symptom = new Message(
                plain.rule(), plain.failure(), Optional.empty(), Optional.of("no relays (A)"), Optional.empty());
        GradeReport report = report(new ItemReport(
                Swim.item("leave"),
                Points.ZERO,
                List.of(
                        check("leave.a", true, Outcome.FAILED, plain),
                        check("leave.b", false, Outcome.FAILED, symptom),
                        check("leave.c", false, Outcome.FAILED, plain))));

        assertThat(TextReport.of(report, Paint.PLAIN, "exercise", 1))
                .containsIgnoringWhitespaces("2 more checks fail on rule P4, at least one with a symptom of the classic"
                        + " mistake \"no relays (A)\", which prevents a pass: leave.b, leave.c");
    }

    @Test
    void aRuleThatOnlyOneCheckBlamesComesLaterIfThePointsAreEnough() {
        ItemReport early = new ItemReport(Swim.item("ping_ack"), Points.of(8), List.of(broken("ping_ack.a", "P4", 9)));
        ItemReport done = new ItemReport(Swim.item("refutation"), Points.of(15), List.of());
        ItemReport later = new ItemReport(Swim.item("leave"), Points.ZERO, List.of(drawn("leave.b", true, true, "a")));

        assertThat(ids(early, done, later)).containsExactly("leave.b", "ping_ack.a");
        assertThat(ids(early, later)).containsExactly("ping_ack.a", "leave.b");
    }

    @Test
    void aFailureThatDoesNotFitIntoALineNamesItsRule() {
        String expected = "something that takes a long sentence to say, ".repeat(4) + "or more";
        CheckReport brief = check("leave.b", false, Outcome.FAILED, Messages.broken(Swim.rule("L1"), expected, "7"));
        ItemReport item = new ItemReport(Swim.item("leave"), Points.ZERO, List.of(failed("leave.a"), brief));

        assertThat(TextReport.of(report(item), Paint.PLAIN, "exercise", 1).lines())
                .contains("  leave.b  FAILED: rule L1")
                .noneMatch(line -> line.endsWith("or more"))
                .allMatch(line -> line.length() <= 120);
    }

    @Test
    void theNextTaskIsTheFirstThatIsNotFinished() {
        ItemReport waiting = new ItemReport(Swim.item("bootstrap"), Points.ZERO, List.of(OPEN));
        ItemReport silent =
                new ItemReport(Swim.item("suspicion_timeout"), Points.ZERO, List.of(failed("suspicion_timeout.a")));
        ItemReport open = new ItemReport(Swim.item("leave"), Points.ZERO, List.of(OPEN));

        assertThat(next(waiting, silent, open)).isEqualTo("task 1, bootstrap");
        assertThat(next(silent, open)).isEqualTo("task 4, suspicion_timeout");
        assertThat(next(open)).isEqualTo("TODO 9 (GossipProtocol.java:187)");
    }

    @Test
    void aRuleThatBreaksOnlyInLongRunsComesLaterHoweverManyChecksNameIt() {
        assertThat(ids(broken("leave.a", "L1", 9_000), broken("leave.b", "L1", 9_000), broken("leave.c", "L2", 4)))
                .startsWith("leave.c");
    }

    @Test
    void aSceneIsShownBeforeAHistoryUnlessItIsLong() {
        CheckReport like = broken("leave.history", "L1", 2);
        CheckReport history = new CheckReport(
                like.id(),
                false,
                false,
                like.rules(),
                like.outcome(),
                like.broken(),
                like.message(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                true,
                like.suspects(),
                Optional.empty());

        assertThat(ids(history, broken("leave.scene", "L1", 9))).containsExactly("leave.scene");
        assertThat(ids(broken("leave.scene", "L1", 404), history)).containsExactly("leave.history");
    }

    private static String next(ItemReport... items) {
        return TextReport.of(report(items), Paint.PLAIN, "exercise", 1).replaceAll("(?s).*\n  Next: (.*?)\n.*", "$1");
    }

    private static CheckReport broken(String id, String rule, int calls) {
        Message message = Messages.broken(Swim.rule(rule), "one", "another");
        return check(
                id,
                false,
                Outcome.FAILED,
                Messages.of(message.rule(), message.failure().after(calls)));
    }

    private static CheckReport brokenGuarantee(String id, String hint) {
        return new CheckReport(
                "guarantee." + id,
                false,
                false,
                List.of(),
                Outcome.FAILED,
                List.of(),
                Optional.of(Messages.found("nothing")),
                List.of(hint),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }

    private static CheckReport failed(String id) {
        return check(id, false, Outcome.FAILED, Messages.found("nothing"));
    }

    private static List<String> ids(CheckReport... failed) {
        return ids(new ItemReport(Swim.item("leave"), Points.ZERO, List.of(failed)));
    }

    private static List<String> ids(ItemReport... items) {
        return TextReport.of(report(items), Paint.PLAIN, "exercise", 1)
                .lines()
                .filter(line -> line.matches("  \\w+\\..*"))
                .map(line -> line.strip().split(" ")[0])
                .toList();
    }

    private static GradeReport report(ItemReport... items) {
        return new GradeReport(
                new GradeHeader("1.0.0", Swim.LAB, "exercise", OptionalLong.of(1), Isolation.NONE),
                Verdict.GRADED,
                Optional.empty(),
                List.of(items),
                "");
    }

    private static CheckReport drawn(String id, boolean essential, boolean alone, String... diagram) {
        return new CheckReport(
                id,
                essential,
                false,
                List.of(Swim.rule("L1")),
                Outcome.FAILED,
                List.of(Swim.rule("L1")),
                Optional.of(broken(id, "L1", 1).message().orElseThrow()),
                List.of(),
                Optional.empty(),
                Optional.of(Diagrams.of(diagram)),
                alone,
                false,
                Suspects.NONE,
                Optional.empty());
    }

    @Test
    void coloursChangeNoWord() {
        String coloured = TextReport.of(report(), Paint.onTerminal(true), "exercise", 1);

        assertThat(coloured).contains("\u001b[");
        assertThat(coloured.replaceAll("\u001b\\[\\d+m", ""))
                .isEqualTo(TextReport.of(report(), Paint.PLAIN, "exercise", 1));
    }

    @Test
    void aReportThatCannotBeWrittenNamesThePath(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");
        Path taken = Files.createDirectories(folder.resolve("out/report.txt/inside"));
        OutputFolder out = new OutputFolder(folder.resolve("out"));

        assertThatThrownBy(() -> new OutputFolder(file.resolve("below")))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(file.resolve("below").toString());
        assertThatThrownBy(() -> out.write("report.txt", "x"))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(taken.getParent().toString());
        try (var files = Files.list(folder.resolve("out"))) {
            assertThat(files).containsExactly(taken.getParent());
        }
    }

    private static String golden(String name) throws IOException {
        try (InputStream in = ReportTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("FINGERPRINT", Fingerprint.of(Swim.LAB));
        }
    }

    private static GradeReport report() {
        return new GradeReport(
                new GradeHeader("1.0.0", Swim.LAB, "exercise", OptionalLong.of(1), Isolation.NONE),
                Verdict.GRADED,
                Optional.empty(),
                List.of(
                        new ItemReport(Swim.item("bootstrap"), new Points(50), List.of(PASSED)),
                        new ItemReport(Swim.item("refutation"), Points.ZERO, List.of(BROKEN, BRIEF)),
                        new ItemReport(Swim.item("leave"), Points.ZERO, List.of(OPEN))),
                "hello\nworld\u001b[2J\n");
    }

    private static CheckReport check(String id, boolean essential, Outcome outcome, Message message) {
        return new CheckReport(
                id,
                essential,
                false,
                List.of(Swim.rule("J1")),
                outcome,
                outcome == Outcome.PASSED ? List.of() : List.of(Swim.rule("J1")),
                Optional.ofNullable(message),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Suspects.NONE,
                Optional.empty());
    }
}
