package gossipkit.grading.core.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.remote.host.Limits;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BudgetTest {

    private final Budget budget = new Budget();

    private void spendAllIn(long stepsOfCall) {
        LongStream.rangeClosed(0, Limits.STEPS_OF_TASK / stepsOfCall).forEach(call -> budget.spendSteps(stepsOfCall));
    }

    @Test
    void aClassWhoseCallsAllEndedIsOnlyTooSlow() {
        spendAllIn(Limits.STEPS_OF_CALL);

        assertThatThrownBy(budget::require)
                .hasMessage(
                        "all calls of this task together took more than 1,000,000,000 steps: your class is too slow");
    }

    @Test
    void aClassWhoseCallsWereStoppedMayAlsoBeEndless() {
        spendAllIn(Limits.STEPS_OF_CALL + 1);

        assertThatThrownBy(budget::require).hasMessageEndingWith("too slow, or some of its calls never end");
    }

    @Test
    void cpuTimeIsToldInTheSameWay() {
        budget.spendComputing(Limits.COMPUTING_OF_TASK.toNanos());

        assertThatThrownBy(budget::require)
                .hasMessage("all calls of this task together took more than 60 s of CPU time: your class is too slow");
    }

    @Test
    void eachGradeHasItsOwnFigures() {
        budget.spendSteps(900);
        budget.renew();
        budget.spendSteps(70);
        budget.spendSteps(5);

        assertThat(budget.stepsOfCallMax()).isEqualTo(70);
        assertThat(budget.stepsOfTask()).isEqualTo(75);
    }
}
