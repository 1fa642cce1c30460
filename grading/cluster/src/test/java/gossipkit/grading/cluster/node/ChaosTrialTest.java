package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChaosTrialTest {

    @Test
    void aWaitInVainDeniesOnlyWhatWasAwaited() {
        assertThat(ChaosTrial.account("both stayed alive; ", "agreed", Optional.empty()))
                .isEqualTo("both stayed alive; after a long time still not agreed");
        assertThat(ChaosTrial.account("both stayed alive; ", "agreed", Optional.of(Duration.ofMillis(300))))
                .isEqualTo("both stayed alive; agreed after 0.3 s");
    }
}
