package gossipkit.grading.importer.suggest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.remote.sequence.LiteralTerms;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JavaLiteralsTest {
    static Stream<Arguments> literals() {
        return Stream.of(
                arguments("a\"'\\\r\n", "\"a\\\"'\\\\\\r\\n\""),
                arguments('\'', "'\\''"),
                arguments("é\0", "\"\\u00e9\\u0000\""),
                arguments(Long.MIN_VALUE, "-9223372036854775808L"),
                arguments((byte) -1, "(byte) -1"),
                arguments(100.0, "100.0"),
                arguments(0.1f, "0.1f"),
                arguments(-0.0, "-0.0"),
                arguments(2e23, "2e23"),
                arguments(Float.NaN, "Float.NaN"),
                arguments(new BigDecimal("1.50"), "new BigDecimal(\"1.50\")"),
                arguments(Duration.ofMinutes(90), "Duration.parse(\"PT1H30M\")"),
                arguments(DayOfWeek.MONDAY, "DayOfWeek.MONDAY"));
    }

    @ParameterizedTest
    @MethodSource("literals")
    void aValueIsWrittenAsJavaInAscii(Object value, String expected) {
        assertThat(source(value)).isEqualTo(expected);
    }

    @Test
    void anyFiniteNumberIsReadBackExactly() {
        new Random(1)
                .longs(300)
                .mapToDouble(Double::longBitsToDouble)
                .filter(Double::isFinite)
                .forEach(
                        number -> assertThat(Double.parseDouble(source(number))).isEqualTo(number));
    }

    private static String source(Object value) {
        return JavaLiterals.of(LiteralTerms.of(value), value.getClass().getSimpleName());
    }
}
