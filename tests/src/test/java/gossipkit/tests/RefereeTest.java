package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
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

    @Test
    void ofTheDeferredMistakesOfACallOnlyThoseOfTheEarliestTaskCount() {
        Consumer<Referee> run = referee -> {
            referee.defer(4, broken("D1"));
            referee.defer(2, broken("B1"));
            referee.endCall();
            referee.defer(3, broken("C1"));
            referee.endCall();
        };

        assertThat(Referee.watchTask(4, run)).containsExactlyInAnyOrder(2, 3);
        assertThatThrownBy(() -> Referee.watchTask(3, run)).hasMessageStartingWith("C1");
    }

    @Test
    void aClauseCountsWithoutTheRestOfItsRule() {
        for (Referee referee : List.of(Referee.ofRules("C1.one"), Referee.ofScene(3, "C1.one"))) {
            assertThat(referee.isFor("C1")).isTrue();
            assertThatCode(() -> referee.note(3, broken("C1.other"))).doesNotThrowAnyException();
            assertThatThrownBy(() -> referee.note(3, broken("C1.one"))).hasMessageStartingWith("C1.one");
            assertThatThrownBy(() -> referee.demand(false, () -> "one", "none", "C1.other", "C1.one"))
                    .hasMessageStartingWith("C1.one");
        }
    }

    @Test
    void aSceneIsExcusedByAnotherRuleOfItsTasksOrByLosingTrack() {
        Referee later = Referee.ofScene(3, "C1");
        later.note(4, broken("D1"));
        assertThat(later.hasExcused()).isFalse();
        later.stop(4, broken("D1"));
        assertThat(later.hasExcused()).isTrue();

        Referee earlier = Referee.ofScene(3, "C1");
        earlier.note(2, broken("B1"));
        assertThat(earlier.hasExcused()).isTrue();
    }

    @Test
    void aSceneFailsForItsRulesAndForAWrongStateOfAnEarlierTask() {
        Referee referee = Referee.ofScene(3, "C1");

        assertThatCode(() -> referee.note(2, broken("B1"))).doesNotThrowAnyException();
        assertThatCode(() -> referee.note(4, broken("C1.later"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> referee.note(3, broken("C1.now"))).hasMessageStartingWith("C1.now");
        assertThatThrownBy(() -> referee.stop(2, broken("B1"))).hasMessageStartingWith("B1");
    }

    @Test
    void aWrongStateOfALaterTaskLeavesTheRestOfASceneUnjudged() {
        Referee referee = Referee.ofScene(3, "C1");

        referee.defer(3, broken("C1"));
        referee.stop(4, broken("D1"));
        referee.defer(3, broken("C1"));

        assertThat(referee.isLost()).isTrue();
        assertThatCode(referee::endCall).doesNotThrowAnyException();
    }

    private static RuleBroken broken(String clause) {
        return new RuleBroken(clause, "this", "that");
    }
}
