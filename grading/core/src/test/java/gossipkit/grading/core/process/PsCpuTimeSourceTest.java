package gossipkit.grading.core.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PsCpuTimeSourceTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'S+     0:00.07 '|70|false",
                "RN   135:03.25|8103250|false",
                "T      0:01,50|1500|true",
                "'       0:02.00'|2000|false",
                "S 01:02:03|3723000|false",
                "R 1-00:00:01|86401000|false",
                "''|0|false",
                "ps: no such option|0|false"
            })
    void readsTheFormatsOfMacOsAndOfPosix(String line, long millis, boolean stopped) {
        ProcessorTime time = PsCpuTimeSource.parse(1, line);

        assertThat(Duration.ofNanos(time.usedNanos())).hasMillis(millis);
        assertThat(time.isStopped()).isEqualTo(stopped);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void thePsOfThisSystemLimitsADescendantOfWhichTheJdkTellsNothing() {
        Programs.require("ps");
        List<String> endless = List.of("sh", "-c", "ulimit -t 20; while :; do :; done & wait");
        CpuTimeSource source = ImitatedSystem.SILENT.orElse(new PsCpuTimeSource());

        try (ChildProcess child = new ChildProcess(endless, Duration.ofDays(1), Duration.ofMillis(100), source)) {
            assertThatThrownBy(child::receive).isInstanceOf(IOException.class);
            assertThat(child.wasOverBudget()).isTrue();
        }
    }
}
