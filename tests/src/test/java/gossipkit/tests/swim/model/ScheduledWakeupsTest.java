package gossipkit.tests.swim.model;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.CheckStep;
import gossipkit.tests.swim.harness.Actions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduledWakeupsTest {

    private static final Instant DUE = Instant.EPOCH.plusSeconds(7);

    private final ScheduledWakeups wakeups = new ScheduledWakeups(GossipConfig.defaults());

    private static Call settingTimer(Instant now, Duration delay) {
        return new Call(now, new Actions(List.of(new ScheduleTimer("timer", delay))), List.of(), CheckStep.now());
    }

    @Test
    void aTimerThatSetsItselfAgainAtOnceIsKeptOnlyOnce() {
        wakeups.add(settingTimer(Instant.EPOCH, Duration.ofSeconds(7)));
        for (int round = 0; round < 100; round++) {
            wakeups.add(settingTimer(DUE, Duration.ZERO));
        }

        assertThat(wakeups.at(DUE))
                .map(ScheduledWakeups.Wakeup::delay)
                .containsExactlyInAnyOrder(Duration.ofSeconds(7), Duration.ZERO);
    }
}
