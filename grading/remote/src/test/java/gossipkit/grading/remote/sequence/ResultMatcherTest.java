package gossipkit.grading.remote.sequence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.remote.sequence.Term.Kind;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A result of the reference becomes a term, which must accept what a JUnit assertion on that result accepts. */
class ResultMatcherTest {
    private final TermEvaluator evaluator =
            new TermEvaluator(new MemberLookup(getClass().getClassLoader()), false);

    static Stream<Arguments> results() {
        return Stream.of(
                arguments(3, 3L, 4),
                arguments("a", "a", 'a'),
                arguments(null, null, ""),
                arguments(0.3, 0.1 + 0.2, 0.30001),
                arguments(5e6, 5e6 + 0.5, 5e6 + 20),
                arguments(Double.NaN, Double.NaN, 0.0),
                arguments(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE - 1),
                arguments(DayOfWeek.MONDAY, DayOfWeek.MONDAY, "MONDAY"),
                arguments(List.of(1, 2), new LinkedList<>(List.of(1, 2)), List.of(2, 1)),
                arguments(List.of(0.3), List.of(0.1 + 0.2), List.of(0.3, 0.3)),
                arguments(new ArrayDeque<>(List.of(1, 2)), List.of(2, 1), List.of(1, 3)),
                arguments(new int[][] {{1}, {}}, new int[][] {{1}, {}}, new int[][] {{}, {1}}),
                arguments(Map.of("a", 0.3), Map.of("a", 0.1 + 0.2), Map.of("b", 0.3)),
                arguments(Optional.of(0.3), Optional.of(0.1 + 0.2), Optional.empty()),
                arguments(new Object(), "any object", null));
    }

    @ParameterizedTest
    @MethodSource("results")
    void aResultAcceptsItsLikeAndNoOther(Object reference, Object alike, Object other) throws Exception {
        ResultMatcher matcher = new ResultMatcher(evaluator, 0);

        assertThat(matcher.matches(read(reference), alike)).isTrue();
        assertThat(matcher.matches(read(reference), other)).isFalse();
    }

    @Test
    void aLargerToleranceOfTheTeacherCounts() throws Exception {
        ResultMatcher matcher = new ResultMatcher(evaluator, 0.01);

        assertThat(matcher.matches(read(1.0), 1.009)).isTrue();
        assertThat(matcher.matches(read(1.0), 1.011)).isFalse();
    }

    @Test
    void aCollectionIsRebuiltWithItsClassAndOrder() throws Exception {
        for (Object value : List.of(
                new LinkedHashSet<>(List.of(3, 1, 2)),
                Arrays.asList("b", null),
                new TreeMap<>(Map.of(10, 'x', 9, 'y')))) {
            assertThat(evaluator.value(read(value)))
                    .hasSameClassAs(value)
                    .isEqualTo(value)
                    .hasToString(value.toString());
        }
    }

    @Test
    void aHugeOrCyclicValueIsAMereObject() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);

        assertThat(Stream.of(cycle, new int[100_000], "x".repeat(100_000))
                        .map(value -> read(value).kind()))
                .containsOnly(Kind.OBJECT);
    }

    private static Term read(Object value) {
        return new TermReader(unknown -> null, List.of()).read(value);
    }
}
