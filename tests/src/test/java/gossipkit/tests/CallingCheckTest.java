package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallingCheckTest {

    @Checks("leave")
    static class Contract {
        @Check(rules = {})
        static String task() {
            return CallingCheck.find().orElseThrow().task();
        }
    }

    @Checks("refutation")
    static class Use extends Contract {}

    @Test
    void anInheritedCheckHasTheTaskOfTheClassThatRunsIt() {
        assertThat(CallingCheck.runIn(Use.class, Contract::task)).isEqualTo("refutation");
    }

    @Test
    void aCheckThatHasNotEndedLendsItsTaskToNoOtherThread() {
        String task = CallingCheck.runIn(
                Use.class,
                () -> CompletableFuture.supplyAsync(Contract::task, run -> new Thread(run).start())
                        .join());

        assertThat(task).isEqualTo("leave");
    }

    @Test
    void aCheckThatThrowsLendsItsTaskToNoLaterCheck() {
        assertThatIllegalStateException()
                .isThrownBy(() -> CallingCheck.runIn(Use.class, () -> {
                    throw new IllegalStateException();
                }));

        assertThat(Contract.task()).isEqualTo("leave");
    }
}
