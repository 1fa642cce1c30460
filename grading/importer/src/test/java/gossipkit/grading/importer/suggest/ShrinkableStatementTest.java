package gossipkit.grading.importer.suggest;

import static gossipkit.grading.importer.suggest.ArgumentDomainTest.term;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.remote.sequence.Term;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ShrinkableStatementTest {
    @Test
    void aNumberShrinksToTheBoundary() {
        assertThat(shrunk(98_765, value -> Integer.parseInt(value.text()) > 500))
                .isEqualTo(term(501));
        assertThat(shrunk(Long.MIN_VALUE, value -> Long.parseLong(value.text()) < -16))
                .isEqualTo(term(-17L));
    }

    @Test
    void aTextShrinksByWholeCharacters() {
        assertThat(shrunk("one 😀 two", value -> value.text().chars().anyMatch(unit -> unit > 127)))
                .isEqualTo(term("😀"));
    }

    @Test
    void aListLosesElementsAndThenTheirSize() {
        assertThat(shrunk(List.of(5, 6, 7, 8, 9), value -> value.parts().size() > 1))
                .isEqualTo(term(List.of(0, 0)));
    }

    @Test
    void rowsOfOneLengthShrinkTogether() {
        Predicate<Term> gridWithWall = grid -> grid.parts().size() == 2
                && grid.parts().get(0).text().length()
                        == grid.parts().get(1).text().length()
                && grid.parts().get(1).text().contains("#");

        assertThat(shrunk(List.of("abc", "d#f"), gridWithWall)).isEqualTo(term(List.of("b", "#")));
    }

    private static Term shrunk(Object argument, Predicate<Term> fails) {
        return shrunk(
                new ShrinkableStatement(
                        0,
                        new Term(Term.Kind.STATIC_CALL, "Shop", "use(Ljava/lang/Object;)V", List.of(term(argument)))),
                fails);
    }

    private static Term shrunk(ShrinkableStatement step, Predicate<Term> fails) {
        return step.simpler().stream()
                .filter(one -> fails.test(one.call().arguments().get(0)))
                .findFirst()
                .map(one -> shrunk(one, fails))
                .orElse(step.call().arguments().get(0));
    }
}
