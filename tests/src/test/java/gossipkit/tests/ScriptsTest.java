package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;

class ScriptsTest {

    private static List<Shrinkable<List<Integer>>> tries(Arbitrary<List<Integer>> scripts, int count, long seed) {
        RandomGenerator<List<Integer>> generator = scripts.generator(count);
        Random random = new Random(seed);
        return Stream.generate(() -> generator.next(random)).limit(count).toList();
    }

    private static Arbitrary<List<Integer>> shuffles() {
        return Scripts.of("shuffles", draw -> draw.shuffled(200), step -> step / 2);
    }

    private static List<Integer> shrunk(Shrinkable<List<Integer>> script, Predicate<List<Integer>> fails) {
        return Minimiser.minimise(script.value(), fails, () -> false).steps().stream()
                .map(Integer.class::cast)
                .toList();
    }

    @Example
    void aLongScriptShrinksToTheStepsThatMatter() {
        List<Integer> steps = shrunk(tries(shuffles(), 1, 1).get(0), script -> script.containsAll(List.of(7, 70, 170)));

        assertThat(steps).containsExactlyInAnyOrder(7, 70, 170);
    }

    @Example
    void theStepsThatAreLeftBecomeSimpler() {
        List<Integer> steps =
                shrunk(tries(shuffles(), 1, 1).get(0), script -> script.stream().anyMatch(step -> step >= 10));

        assertThat(steps).singleElement().matches(step -> step < 20);
    }

    @Example
    void allChecksGetTheSameScriptsWhateverTheirOwnSeeds() {
        List<List<Integer>> one =
                tries(shuffles(), 3, 1).stream().map(Shrinkable::value).toList();

        assertThat(tries(shuffles(), 3, 2))
                .extracting(Shrinkable::value)
                .isEqualTo(one)
                .doesNotHaveDuplicates();
    }

    @Example
    void growingScriptsBeginTameAndEndWithEachLargeOne() {
        Arbitrary<List<Integer>> scripts = Scripts.growing(
                "growing", Arbitraries.just(List.of(-2)), draw -> List.of(-1), draw -> List.of(draw.number()));

        assertThat(tries(scripts, Scripts.TRIES, 1))
                .extracting(script -> script.value().get(0))
                .startsWith(-2)
                .endsWith(-1, 0, 1, 2, 3)
                .isSorted();
    }
}
