package gossipkit.grading.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Clause;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HintSelectorTest {

    private static final Lab LAB = Labs.of("versions");
    private static final Clause CLAUSE = LAB.clause("V1.write-replaces").orElseThrow();
    private static final Failure BROKEN = Failure.ofRule(CLAUSE.id(), "[02]", "[01, 02]", Optional.empty());

    private static CheckInfo check(String id) {
        return CheckCatalogue.of(LAB).check(id).orElseThrow();
    }

    private static CheckReport report(String check, Outcome outcome, Failure failure) {
        return CheckReport.of(CheckResult.of(check(check), outcome, failure));
    }

    @Test
    void aFindingHasTheSentenceAndTheHintsOfItsClauseInEveryCheck() {
        for (String check : List.of("conflict.any-history-at-one-replica", "merge.any-history-of-three-replicas")) {
            CheckReport report = report(check, Outcome.FAILED, BROKEN);

            assertThat(report.hints()).isEqualTo(CLAUSE.hints());
            assertThat(report.message().orElseThrow().text()).startsWith("rule V1: " + CLAUSE.sentence());
        }
    }

    @Test
    void aSceneAddsWhatIsSpecialInIt() {
        assertThat(report("overwrite.many-turns-leave-one-value", Outcome.FAILED, BROKEN)
                        .hints()
                        .get(0))
                .isEqualTo(CLAUSE.hints().get(0) + " This check plays up to 300 turns.");
    }

    @Test
    void aCallThatDoesNotEndGetsNoHintAboutTheRuleOfItsCheck() {
        assertThat(report("overwrite.many-turns-leave-one-value", Outcome.TIMED_OUT, Failure.of("too many steps"))
                        .hints())
                .first()
                .asString()
                .startsWith("Which loop");
    }

    @ParameterizedTest
    @CsvSource({
        "ConcurrentModificationException, while a loop",
        "StringIndexOutOfBoundsException, Which index",
        "IllegalStateException, Your code threw an exception"
    })
    void theTypeOfAnExceptionChoosesItsHints(String type, String hint) {
        Failure thrown = Failure.thrown(
                        "a message that quotes NullPointerException",
                        Optional.empty(),
                        Optional.of(new Failure.Place("A.java", 3)))
                .causedBy(type);

        assertThat(report("overwrite.many-turns-leave-one-value", Outcome.CRASHED, thrown)
                        .hints())
                .hasSize(3)
                .first()
                .asString()
                .contains(hint);
    }
}
