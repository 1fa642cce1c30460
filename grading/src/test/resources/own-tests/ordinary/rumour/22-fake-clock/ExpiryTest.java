package gossipkit.exercise.rumour;

import static org.assertj.core.api.Assertions.*;
import gossipkit.rumour.*;
import java.time.*;
import java.time.temporal.ChronoUnit;
import java.util.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
class ExpiryTest {
    @ParameterizedTest @ValueSource(longs = {999, 1001})
    void expires(long millis) {
        FakeClock clock = new FakeClock();
        Rumours ann = new RumourProtocol(RumourSettings.defaults(), new SplittableRandom(1), clock);
        ann.publish(new Rumour("bus", clock.instant().plus(1, ChronoUnit.SECONDS), ""));
        clock.advance(Duration.ofMillis(millis));
        ann.tick(List.of());
        assertThat(ann.held()).as("after %d ms", millis).hasSize(millis < 1000 ? 1 : 0);
    }
}
