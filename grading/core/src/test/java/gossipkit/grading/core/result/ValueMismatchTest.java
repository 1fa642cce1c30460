package gossipkit.grading.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValueMismatchTest {

    @Test
    void textsThatLookDifferentStayAsTheyAre() {
        assertThat(ValueMismatch.of("no second delivery of tea", "tea"))
                .isEqualTo(new ValueMismatch("no second delivery of tea", "tea"));
    }

    @Test
    void whatCannotBeSeenIsEscaped() {
        assertThat(ValueMismatch.of("name: a", "a ")).isEqualTo(new ValueMismatch("name: a", "a\\u0020"));
        assertThat(ValueMismatch.of("\1", "\2")).isEqualTo(new ValueMismatch("\\u0001", "\\u0002"));
        assertThat(ValueMismatch.of("é", Normalizer.normalize("é", Normalizer.Form.NFD)))
                .isEqualTo(new ValueMismatch("\\u00e9", "e\\u0301"));
    }

    @Test
    void valuesWithTheSameTextAreSaidToDiffer() {
        assertThat(ValueMismatch.of("count: 7", "7").found()).isEqualTo("7 (prints the same, but is not equal)");
    }

    @Test
    void thePlaceWhereLongTextsPartIsKept() {
        String shared = IntStream.range(0, 900).mapToObj(n -> "key" + n).collect(Collectors.joining(", "));

        ValueMismatch shown = ValueMismatch.of("keys: " + shared + " right " + shared, shared + " wrong " + shared)
                .within(80, 80);

        assertThat(shown.expected())
                .startsWith("keys: key0")
                .contains("key899 right")
                .hasSize(80);
        assertThat(shown.found()).startsWith("key0").contains("key899 wrong").hasSize(80);
    }

    @Test
    void hashesThatDifferOnlyInTheMiddleAreNotShortened() {
        String one = "a".repeat(64);
        String other = "a".repeat(30) + "b" + "a".repeat(33);

        Failure failure = Failure.ofRule("T1", one, other, Optional.empty());

        assertThat(failure.expected()).contains(one);
        assertThat(failure.found()).isEqualTo(other);
    }
}
