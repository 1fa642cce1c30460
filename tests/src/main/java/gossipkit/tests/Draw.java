package gossipkit.tests;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** The seeded random source from which a lab generates one test history (a script, see {@link Scripts}). */
public final class Draw {

    private final int number;
    private final RandomGenerator random;

    Draw(int number, RandomGenerator random) {
        this.number = number;
        this.random = random;
    }

    /** The index of the script being generated, from 0. */
    public int number() {
        return number;
    }

    /** A random number from {@code first} to {@code last}, both included. */
    public int between(int first, int last) {
        return random.nextInt(first, last + 1);
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean oneIn(int cases) {
        return below(cases) == 0;
    }

    public int of(int... choices) {
        return choices[below(choices.length)];
    }

    public <T> T of(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    /** Returns the choices, each repeated 1, 2 or 5 times at random, so that each script favours different ones. */
    public <T> List<T> mix(List<T> choices) {
        List<T> mix = new ArrayList<>();
        choices.forEach(choice -> mix.addAll(Collections.nCopies(of(1, 1, 2, 5), choice)));
        return mix;
    }

    /** Returns {@code count} adjacent {@link Awkward#NAMES}. Successive scripts cover all the names. */
    public List<String> names(int count) {
        return IntStream.range(number, number + count)
                .mapToObj(index -> Awkward.NAMES.get(index % Awkward.NAMES.size()))
                .toList();
    }

    public <T> List<T> steps(int count, Supplier<T> step) {
        List<T> steps = new ArrayList<>();
        while (steps.size() < count) {
            steps.add(step.get());
        }
        return steps;
    }

    /** The numbers from 0 to {@code bound - 1}, in random order. */
    public List<Integer> shuffled(int bound) {
        List<Integer> numbers = new ArrayList<>();
        for (int next = 0; next < bound; next++) {
            numbers.add(between(0, next), next);
        }
        return numbers;
    }
}
