package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

    @ParameterizedTest
    @CsvSource({
        "0,PT0S",
        "0ms,PT0S",
        "250ms,PT0.25S",
        "10s,PT10S",
        "1.5s,PT1.5S",
        "0.001s,PT0.001S",
        "2m,PT2M",
        "15 min,PT15M",
        "1h,PT1H",
        "2d,P2D"
    })
    void readsTimes(String text, Duration expected) {
        assertThat(Durations.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "s", "-1s", "1.s", "1,5s", "1M", "1mo", "1.5ms", "1s2ms", "99999999999s"})
    void refusesWhatIsNoTime(String text) {
        assertThatThrownBy(() -> Durations.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "'");
    }
}
