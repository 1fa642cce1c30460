package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that depend on what the JVM chooses cost one rule, at home as in a batch. */
@Tag("ci")
class OtherOrderTest {

    private static final String EAGER_PEERS = "eager.stream().filter(peer -> !peer.equals(from))";
    private static final BothIsolations BOTH = new BothIsolations();

    @AfterAll
    static void close() {
        BOTH.close();
    }

    @Test
    void actionsInTheOrderOfACopiedSetCostTheirRuleAndTheReportNamesTheLine() throws Ungradable {
        SubjectSources sources =
                BOTH.referenceBut("broadcast", EAGER_PEERS, EAGER_PEERS.replace("eager", "Set.copyOf(eager)"));

        GradeReport report = BOTH.grade(sources, Optional.of("delivery"));

        assertThat(onlyFailure(report).message().orElseThrow().text())
                .contains("in another JVM")
                .containsPattern("BroadcastTree.java:\\d+");
        assertThat(report.score().tenths()).isPositive();
    }

    @Test
    void anOrderThatReachesNoAnswerCostsNothing() throws Ungradable {
        SubjectSources sources = BOTH.referenceBut(
                "broadcast",
                EAGER_PEERS,
                "eager.stream().filter(List.copyOf(Set.copyOf(eager))::contains)"
                        + ".filter(peer -> !peer.equals(from))");

        assertThat(failures(BOTH.grade(sources, Optional.of("delivery")))).isEmpty();
    }

    @Tag("weekly")
    @ParameterizedTest
    @ValueSource(strings = {"updates-in-no-order", "the-object-is-the-number", "a-choice-by-luck", "numbers-by-chance"})
    void identityHashCodesCostTheirRule(String mutant) throws Ungradable {
        SubjectSources sources = BOTH.find("mutant:" + mutant);
        String check = sources.lab().exercise().determinism().orElseThrow().check();

        onlyFailure(BOTH.grade(sources, Optional.of(check.substring(0, check.indexOf('.')))));
    }

    private static CheckReport onlyFailure(GradeReport report) {
        Part.Determinism named = report.lab().exercise().determinism().orElseThrow();
        assertThat(report.verdict()).isEqualTo(Verdict.GRADED);
        assertThat(failures(report)).extracting(CheckReport::id).containsExactly(named.check());
        assertThat(failures(report).get(0).broken()).extracting(Rule::id).containsExactly(named.rule());
        return failures(report).get(0);
    }

    private static List<CheckReport> failures(GradeReport report) {
        return report.items().stream()
                .flatMap(item -> item.checks().stream())
                .filter(check -> !check.passed())
                .toList();
    }
}
