package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.SuspendedTime;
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
}
