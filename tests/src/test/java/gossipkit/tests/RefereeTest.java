package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RefereeTest {

    private static final Consumer<Referee> FAILING = referee -> {
        referee.begins(2);
        referee.demand(true, () -> "this", "this", "A1", "B1", "C1");
        referee.demand(false, () -> "this", "that", "A1", "B1", "C1");
    };

    @Test
    void ofSeveralRulesTheFirstThatCountsIsBlamed() {
        assertThatThrownBy(() -> FAILING.accept(Referee.ofRules("C1", "B1")))
                .hasMessage("B1: expected this, found that");
        assertThatCode(() -> FAILING.accept(Referee.ofRules("D1"))).doesNotThrowAnyException();
    }

    @Test
    void inATrialTheFirstRuleAndTheCurrentTaskAreBlamed() {
        assertThatThrownBy(() -> new Referee(task -> task == 2, 1).watch(FAILING))
                .hasMessageStartingWith("A1");
        assertThat(new Referee(task -> task == 3, 1).watch(FAILING)).containsExactly(2);
    }
}
