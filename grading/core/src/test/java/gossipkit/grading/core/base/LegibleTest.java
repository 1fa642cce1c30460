package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Awkward;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LegibleTest {

    private static final List<String> VALUES = Stream.concat(
                    Awkward.NAMES.stream(),
                    Stream.of("?", "\1", "\2", "a\n", " a", "a\u00a0", "\u0430", "v".repeat(300), "v".repeat(301)))
            .toList();

    @Test
    void differentValuesDifferInAsciiEvenWhereSpacesAreLost() {
        for (String sentence : List.of("%s", "add(%s)", "[x, %s, y]", "%s ALIVE@0")) {
            assertThat(VALUES.stream()
                            .map(value -> Legible.line(sentence.formatted(value)))
                            .map(text -> text.strip().replaceAll(" +", " ")))
                    .doesNotHaveDuplicates()
                    .allMatch(text -> text.matches("[ -~]{1,40}"))
                    .allMatch(text -> Legible.line(text).equals(text));
        }
    }

    @Test
    void anEmptyValueIsNoSpace() {
        assertThat(Legible.line("put(role, ) -> ")).isEqualTo("put(role, ) -> ");
    }

    @Test
    void aDrawingKeepsItsIndentation() {
        assertThat(Legible.block("a tree\n  left  \u00e9")).isEqualTo("a tree\n  left  \\u00e9");
    }

    @Test
    void durationsAreInMilliseconds() {
        List<Duration> times =
                List.of(Duration.ZERO, Duration.ofSeconds(90), Duration.ofNanos(-1_500_000), Awkward.ENDLESS);

        assertThat(Legible.line(times.toString()))
                .isEqualTo("[0 ms, 90000 ms, -1.5 ms, 9223372036854775807999.999999 ms]");
        assertThat(Legible.line("OPT1S, PT1S1H")).isEqualTo("OPT1S, PT1S1H");
    }
}
