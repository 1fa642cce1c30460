package gossipkit.tests;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The random choices for one of a lab's {@link Scripts}. */
public final class Draw {

    private final int number;
    private final RandomGenerator random;

    Draw(int number, RandomGenerator random) {
        this.number = number;
        this.random = random;
    }

    /** Which script it is for; the first has the number 0. */
    public int number() {
        return number;
    }

    /** A number from the first to the last, both included. */
    public int between(int first, int last) {
        return random.nextInt(first, last + 1);
    }

    /** A number from 0 on, below that one. */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** True in one of so many cases. */
    public boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    /** Draws one of the numbers. */
    public int of(int... choices) {
        return choices[below(choices.length)];
    }

    /** Draws one of the choices. */
    public <T> T of(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /**
     * All the choices, some of them several times: a script that draws from this repeats what is rare in an even mix.
     */
    public <T> List<T> mix(List<T> choices) {
        List<T> mix = new ArrayList<>();
        choices.forEach(choice -> mix.addAll(Collections.nCopies(of(1, 1, 2, 5), choice)));
        return mix;
    }

    /** So many neighbours among the {@link Awkward#NAMES}. Scripts in a row go through all of them. */
    public List<String> names(int count) {
        return IntStream.range(number, number + count)
                .mapToObj(index -> Awkward.NAMES.get(index % Awkward.NAMES.size()))
                .toList();
    }

    /** A list of {@code count} steps from that supplier. */
    public <T> List<T> steps(int count, Supplier<T> step) {
        List<T> steps = new ArrayList<>();
        while (steps.size() < count) {
            steps.add(step.get());
        }
        return steps;
    }

    /** The numbers from 0 on, below that one, in random order. */
    public List<Integer> shuffled(int bound) {
        List<Integer> numbers = new ArrayList<>();
        for (int next = 0; next < bound; next++) {
            numbers.add(between(0, next), next);
        }
        return numbers;
    }
}
