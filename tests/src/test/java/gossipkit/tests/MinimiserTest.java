package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.Example;

class MinimiserTest {

    private record Write(String name, int times) implements Simplifiable<Write> {

        @Override
        public List<Write> simpler() {
            return times > 1 ? List.of(new Write(name, 1), new Write(name, times / 2)) : List.of();
        }

        @Override
        public List<Write> parts() {
            return times > 1 ? Collections.nCopies(times, new Write(name, 1)) : List.of();
        }

        @Override
        public List<UnaryOperator<Write>> tamings() {
            return List.of(step -> step.name.equals(name) ? new Write("a", step.times) : step);
        }

        @Override
        public Optional<String> awkward() {
            return Optional.of("the name " + name).filter(words -> name.contains(":"));
        }
    }

    private static Minimiser.Result minimise(List<Write> history, Predicate<List<Write>> fails) {
        return Minimiser.minimise(history, fails, () -> false);
    }

    private static int writes(List<Write> history) {
        return history.stream().mapToInt(Write::times).sum();
    }

    @Example
    void anAwkwardNameThatIsNotNeededIsTamedInAllStepsAtOnce() {
        List<Write> history = List.of(new Write("x:1", 1), new Write("y", 1), new Write("x:1", 1));

        Minimiser.Result result =
                minimise(history, steps -> steps.stream().distinct().count() < steps.size());

        assertThat(result).isEqualTo(new Minimiser.Result(List.of(new Write("a", 1), new Write("a", 1)), List.of()));
    }

    @Example
    void anAwkwardNameThatIsNeededStaysAndIsNamed() {
        Minimiser.Result result = minimise(
                List.of(new Write("y", 9), new Write("x:1", 200)),
                steps -> steps.stream().anyMatch(step -> step.name().contains(":")));

        assertThat(result).isEqualTo(new Minimiser.Result(List.of(new Write("x:1", 1)), List.of("the name x:1")));
    }

    @Example
    void aCompoundStepKeepsOnlyThePartsThatAreNeeded() {
        assertThat(minimise(List.of(new Write("a", 256)), steps -> writes(steps) >= 3)
                        .steps())
                .isEqualTo(Collections.nCopies(3, new Write("a", 1)));
    }

    @Example
    void aCompoundStepOfWhichManyPartsAreNeededStaysOneStep() {
        assertThat(minimise(List.of(new Write("a", 260)), steps -> writes(steps) > 128)
                        .steps())
                .isEqualTo(List.of(new Write("a", 130)));
    }

    @Example
    void aSearchThatIsCutShortClaimsNothingOfWhatIsNeeded() {
        List<Write> history = IntStream.range(0, 50)
                .mapToObj(number -> new Write("x:" + number, 1))
                .toList();
        AtomicInteger played = new AtomicInteger();

        Minimiser.Result result = Minimiser.minimise(
                history, steps -> played.incrementAndGet() > 0 && steps.size() > 20, () -> played.get() >= 5);

        assertThat(played).hasValue(5);
        assertThat(result.steps()).hasSizeGreaterThan(20);
        assertThat(result.awkward()).isEmpty();
    }
}
