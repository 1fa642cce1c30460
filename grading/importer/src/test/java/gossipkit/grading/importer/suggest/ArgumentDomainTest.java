package gossipkit.grading.importer.suggest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Term;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ArgumentDomainTest {
    static Stream<Arguments> inputs() {
        return Stream.of(
                arguments(List.of(3, 9), 5, 10, InputNovelty.LARGER),
                arguments(List.of(3, 9), 9, 0, InputNovelty.SMALLER),
                arguments(List.of(0, 9), 0, -1, InputNovelty.NEGATIVE),
                arguments(List.of(-3, 9), -1, -4, InputNovelty.SMALLER),
                arguments(List.of(3, 9), 3, 1_000_000, InputNovelty.MALFORMED),
                arguments(List.of("cat"), "dog", "", InputNovelty.EMPTY),
                arguments(List.of("cat"), "horse", null, InputNovelty.NULL),
                arguments(List.of("GATTACA", "ACGTACGT"), "TAG", "TAX", InputNovelty.CHARACTER),
                arguments(List.of("one two"), "a b c", "a  b", InputNovelty.PATTERN),
                arguments(List.of("..\n#.\n.#"), "..\n.#", "..\n#", InputNovelty.MALFORMED),
                arguments(List.of("ab", "cd", "ef", "gh", "ij"), "xy", "xyz", InputNovelty.MALFORMED),
                arguments(List.of(List.of(1, 2, 3)), List.of(1, 3), List.of(3, 1), InputNovelty.UNSORTED),
                arguments(List.of(List.of(2, 1)), List.of(3, 1), List.of(1, 1), InputNovelty.DUPLICATES));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void anInputIsUnusualOnlyInWhatNoExampleShows(
            List<?> examples, Object usual, Object unusual, InputNovelty novelty) {
        ArgumentDomain domain = new ArgumentDomain(
                examples.stream().map(ArgumentDomainTest::term).toList(), ReferenceConstants.of(List.of()));

        assertThat(domain.noveltyOf(term(usual))).isEmpty();
        assertThat(domain.noveltyOf(term(unusual))).containsExactly(novelty);
    }

    static Term term(Object value) {
        if (value instanceof List<?> list) {
            return Term.of(Term.Kind.LIST, "")
                    .with(list.stream().map(ArgumentDomainTest::term).toList());
        }
        return value == null ? Term.NULL : LiteralTerms.of(value);
    }
}
