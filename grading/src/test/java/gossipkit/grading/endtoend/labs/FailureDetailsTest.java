package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.diagram.DiagramCall;
import gossipkit.grading.core.diagram.Drawing;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import gossipkit.tests.sets.CounterChecks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure shows the member's state and what it printed, with the same bytes at home and in a sandbox. */
@Tag("ci")
class FailureDetailsTest {

    @AutoClose
    private static final BothIsolations BOTH = new BothIsolations();

    @Test
    void aMemberThatKeepsWhatIsOverIsShownWithItsRumoursAndItsOutput() throws Ungradable {
        String text = textOf("rumour", "expire", "forgetWhatIsOver();", """
                System.out.println("peers: " + peers.size() + "\\n" + "é".repeat(3_000));
                """);

        assertThat(text)
                .containsPattern("state +ann holds +should hold\n +! \\w+ +hot +- +expired at \\d+ ms")
                .containsPattern("\\d+  > tick\\(\\.\\.\\.\\) of ann printed: peers: \\d\n +\\d+  >   é+\\.\\.\\.\n")
                .doesNotContain("Your program printed");
    }

    @Test
    void whatAViewPrintsIsShownBesideTheView() throws Ungradable {
        String text = textOf("rumour", "hear", "return new TreeSet<>(held.keySet());", """
                System.err.println("asked");
                return new TreeSet<>();
                """);

        assertThat(text).contains("> held() printed: asked");
    }

    @Test
    void aRunWithoutAClusterHasItsOutputUnderTheCall() throws Ungradable {
        String text = textOf("sets", "merge", "Dot added = new Dot(id, seen.highest(id) + 1);", """
                System.out.println("adding " + element);
                Dot added = new Dot(id, seen.highest(id) + 2);
                """);

        assertThat(text)
                .containsPattern(
                        "add\\((\\w+)\\).*\n( +~ .*\n)* +\\d+  > add\\(\\.\\.\\.\\) of \\w printed: adding \\1\n");
    }

    @Test
    void onlyTheFirstFailureShowsWhichOwnFieldsEachStepChanges() throws Ungradable {
        GradeReport report = grade(
                "sets",
                "merge",
                "Dot added = new Dot(id, seen.highest(id) + 1);",
                "Dot added = new Dot(id, seen.highest(id) + 2);");
        CheckReport first = report.diagnosis().firstFailure().orElseThrow().first();

        assertThat(first.diagram().orElseThrow().text()).containsPattern("~ alive: \\{} -> \\{\\w:2=\"\\w+\"}");
        assertThat(report.allFailures())
                .hasSizeGreaterThan(1)
                .filteredOn(check -> new Drawing(check.diagram().orElseThrow()).showsFields())
                .containsExactly(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fieldsAreReadOnlyForAVisibleCheck(boolean hidden) throws Ungradable {
        SubjectSources code = BOTH.find("solution:sets");
        List<Class<?>> checks = List.of(CounterChecks.class);
        CheckCatalogue catalogue =
                new CheckCatalogue(code.lab(), hidden ? List.of() : checks, hidden ? checks : List.of());
        Replay replay =
                new Replay(catalogue, new KillSwitch(SuiteSettings.explaining().tryLimit()));

        try (LoadedSubject subject = new Subjects().load(code)) {
            CheckResult run = replay.run(
                    subject,
                    Replay.token(
                            catalogue.check("counter.a-total-may-be-negative").orElseThrow(), 1, List.of()));

            assertThat(replay.withStatesAndFields(subject, run).calls())
                    .isNotEmpty()
                    .matches(calls ->
                            calls.stream().allMatch(call -> call.fields().isEmpty()) == hidden);
        }
    }

    @Test
    void aWrongDelayIsShownWhereTheTimerIsSetAndWhereItFires() throws Ungradable {
        GradeReport report =
                grade("broadcast", "repair", "settings.graftTimeout()", "settings.graftTimeout().dividedBy(4)");

        assertThat(calls(report))
                .map(DiagramCall::timers)
                .anyMatch(text -> text.endsWith("\" for 125 ms"))
                .anyMatch(text -> text.startsWith("this timer was set at 0 for 125 ms"));
        assertThat(calls(report).get(1).held().orElseThrow())
                .containsExactly(
                        new DiagramCall.Entry("eagerPeers()", "[node2, node3]", Optional.of("[node2]")),
                        new DiagramCall.Entry("lazyPeers()", "[]", Optional.empty()));
        assertThat(report.diagnosis().firstFailure().orElseThrow().first().state())
                .isEmpty();
    }

    @Test
    void aRunKeepsItsNumbersAfterTheCheckHasPlayedAControlRun() throws Ungradable {
        assertThat(BOTH.grade(BOTH.find("mutant:asks-the-dead"), Optional.of("peers"))
                        .allFailures())
                .anyMatch(CheckReport::history)
                .allSatisfy(check ->
                        assertThat(check.diagram().orElseThrow().text()).contains("[1] "));
    }

    @Test
    void statesAreLeftOutIfAskingForThemChangesTheRun() throws Ungradable {
        GradeReport report = grade(
                "broadcast",
                "tree",
                "return Collections.unmodifiableSet(new LinkedHashSet<>(eager));",
                "Set<Address> all = new LinkedHashSet<>(eager); eager.clear(); return all;");

        assertThat(calls(report)).isNotEmpty().allMatch(call -> call.held().isEmpty());
    }

    private static List<DiagramCall> calls(GradeReport report) {
        return report.diagnosis().firstFailure().orElseThrow().first().diagram().orElseThrow().rows().stream()
                .flatMap(row -> row.call().stream())
                .toList();
    }

    private static String textOf(String lab, String item, String text, String instead) throws Ungradable {
        return TextReport.of(grade(lab, item, text, instead), Paint.PLAIN, lab, 1);
    }

    private static GradeReport grade(String lab, String item, String text, String instead) throws Ungradable {
        return BOTH.grade(BOTH.referenceBut(lab, text, instead), Optional.of(item));
    }
}
