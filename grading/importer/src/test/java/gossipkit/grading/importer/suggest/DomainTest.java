package gossipkit.grading.importer.suggest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.remote.sequence.Literals;
import gossipkit.grading.remote.sequence.Term;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DomainTest {
    static Stream<Arguments> inputs() {
        return Stream.of(
                arguments(List.of(3, 9), 5, 10, Novelty.LARGER),
                arguments(List.of(3, 9), 9, 0, Novelty.SMALLER),
                arguments(List.of(0, 9), 0, -1, Novelty.NEGATIVE),
                arguments(List.of(-3, 9), -1, -4, Novelty.SMALLER),
                arguments(List.of(3, 9), 3, 1_000_000, Novelty.MALFORMED),
                arguments(List.of("cat"), "dog", "", Novelty.EMPTY),
                arguments(List.of("cat"), "horse", null, Novelty.NULL),
                arguments(List.of("GATTACA", "ACGTACGT"), "TAG", "TAX", Novelty.CHARACTER),
                arguments(List.of("one two"), "a b c", "a  b", Novelty.PATTERN),
                arguments(List.of("..\n#.\n.#"), "..\n.#", "..\n#", Novelty.MALFORMED),
                arguments(List.of("ab", "cd", "ef", "gh", "ij"), "xy", "xyz", Novelty.MALFORMED),
                arguments(List.of(List.of(1, 2, 3)), List.of(1, 3), List.of(3, 1), Novelty.UNSORTED),
                arguments(List.of(List.of(2, 1)), List.of(3, 1), List.of(1, 1), Novelty.DUPLICATES));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsUnusualOnlyInWhatNoExampleShows(List<?> examples, Object usual, Object unusual, Novelty novelty) {
        Domain domain = new Domain(examples.stream().map(DomainTest::term).toList(), Constants.of(List.of()));

        assertThat(domain.noveltyOf(term(usual))).isEmpty();
        assertThat(domain.noveltyOf(term(unusual))).containsExactly(novelty);
    }

    static Term term(Object value) {
        if (value instanceof List<?> list) {
            return Term.of(Term.Kind.LIST, "")
                    .with(list.stream().map(DomainTest::term).toList());
        }
        return value == null ? Term.NULL : Literals.of(value);
    }
}
