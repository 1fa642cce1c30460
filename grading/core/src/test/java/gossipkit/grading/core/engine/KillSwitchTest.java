package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.fixtures.SuspendedTime;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.host.Steps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class KillSwitchTest {

    @Test
    void aRunGoesOnAfterTheGraderWasSuspended() throws TimedOut {
        SuspendedTime time = new SuspendedTime();
        KillSwitch killSwitch = new KillSwitch(Duration.ofSeconds(1), time);

        String result =
                killSwitch.call(() -> time.resumed().thenApply(none -> "done").join());

        assertThat(result).isEqualTo("done");
    }

    @Test
    void aSubjectThatWaitsIsFoundWithoutTheClock() {
        KillSwitch killSwitch = new KillSwitch(Duration.ofMillis(200), () -> 0);

        assertThatThrownBy(() -> killSwitch.call(Specimen::neverReturn))
                .isInstanceOf(TimedOut.class)
                .hasMessageMatching("a call waits at Specimen.java:\\d+, and would wait for ever: .*");
    }

    @Test
    void aCallThatWasAbandonedIsOver() {
        KillSwitch killSwitch = new KillSwitch(Duration.ofMillis(200), () -> 0);

        assertThatThrownBy(() -> killSwitch.call(
                        () -> GuardedObject.guarded(Specimen::neverReturn, () -> "tick()", new Budget())))
                .isInstanceOf(TimedOut.class);

        assertThat(GuardedObject.isInCall()).isFalse();
        Steps.spendAll();
        assertThatCode(() -> Steps.count(0)).as("a step outside of a call").doesNotThrowAnyException();
    }

    @Test
    void aRunThatComputesForTooLongIsSlowOrEndless() {
        KillSwitch killSwitch = new KillSwitch(Duration.ofMillis(50), () -> 0);

        assertThatThrownBy(() -> killSwitch.call(KillSwitchTest::computeUntilInterrupted))
                .hasMessage("one run took more than 50 ms of CPU time and was stopped: your class is too slow, or a"
                        + " call never ends");
    }

    private static Object computeUntilInterrupted() {
        while (!Thread.interrupted()) {
            Thread.onSpinWait();
        }
        return null;
    }

    @Test
    void aRunThatGetsNoAnswerFromAPipeIsAFaultOfTheMachine() throws IOException {
        KillSwitch killSwitch = new KillSwitch(Duration.ofMillis(100));
        Pipe pipe = Pipe.open();

        try (Pipe.SourceChannel answers = pipe.source()) {
            assertThatThrownBy(() -> killSwitch.call(() -> read(answers)))
                    .isInstanceOf(GraderFault.class)
                    .hasMessageStartingWith("a check did not run");
        } finally {
            pipe.sink().close();
        }
    }

    private static int read(Pipe.SourceChannel answers) {
        try {
            return answers.read(ByteBuffer.allocate(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
