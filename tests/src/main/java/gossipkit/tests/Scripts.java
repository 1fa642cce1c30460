package gossipkit.tests;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * Lists of steps that a lab writes with plain code. Unlike jqwik's own lists, they shrink by leaving out steps anywhere,
 * so a long run becomes the few steps that matter. Each step must make sense after any others.
 */
public final class Scripts {

    /** The tries of a check that takes {@link #growing} scripts. */
    public static final int TRIES = 60;

    /** How many of them are large. */
    public static final int LARGE = 4;

    private static final int TAME = 12;

    /** How many steps are played in all, at most, to shrink one script: a count, so that reports never depend on time. */
    private static final int SHRINKING_STEPS_MAX = 20_000;

    private static final Map<String, List<?>> WRITTEN = new HashMap<>();

    private Scripts() {}

    /** Another seed may be bound. */
    static void forget() {
        WRITTEN.clear();
    }

    /**
     * The scripts of one name are the same in all checks of a grade.
     *
     * @param name tells them from other scripts
     * @param script writes the script for a try
     * @param simpler returns a simpler step, or the same one if there is none
     */
    public static <T> Arbitrary<List<T>> of(String name, Function<Draw, List<T>> script, UnaryOperator<T> simpler) {
        AtomicInteger tries = new AtomicInteger();
        return Arbitraries.fromGenerator(unused -> write(name, tries.getAndIncrement(), script, simpler));
    }

    /**
     * The lists for a check with {@link #TRIES} tries: first tame ones, in which a plain mistake is easy to read; then
     * awkward ones; and last the large ones.
     *
     * @param name tells them from other scripts
     * @param awkward writes a script with {@link Awkward} values
     * @param large writes one of {@link #LARGE} scripts in which something is large; the number says which
     */
    public static <T> Arbitrary<List<T>> growing(
            String name, Arbitrary<List<T>> tame, Function<Draw, List<T>> awkward, Function<Draw, List<T>> large) {
        AtomicInteger tries = new AtomicInteger();
        return Arbitraries.fromGenerator(random -> {
            int number = tries.getAndIncrement();
            if (number < TAME) {
                return tame.generator(TRIES).next(random);
            }
            return number < TRIES - LARGE
                    ? write(name, number, awkward, UnaryOperator.identity())
                    : write(name, number % LARGE, large, UnaryOperator.identity());
        });
    }

    private static <T> Shrinkable<List<T>> write(
            String name, int number, Function<Draw, List<T>> script, UnaryOperator<T> simpler) {
        @SuppressWarnings("unchecked") // The scripts of one name have steps of one type.
        List<T> steps = (List<T>) WRITTEN.computeIfAbsent(
                name + " " + number,
                id -> List.copyOf(script.apply(new Draw(number, new SplittableRandom(Subject.seedFor(id))))));
        return new Script<>(steps, simpler, steps.size() / 2, 0, SHRINKING_STEPS_MAX);
    }

    /**
     * A script, and where shrinking goes on.
     *
     * @param gap how many steps to leave out next
     * @param from where
     * @param budget how many steps may still be played
     */
    private record Script<T>(List<T> value, UnaryOperator<T> simpler, int gap, int from, int budget)
            implements Shrinkable<List<T>> {

        @Override
        public Stream<Shrinkable<List<T>>> shrink() {
            List<Script<T>> smaller = new ArrayList<>();
            for (int size = gap; size > 1; size /= 2) {
                leaveOut(size, size == gap ? from : 0, value.size(), smaller);
            }
            int first = gap > 1 ? 0 : Math.min(from, value.size());
            leaveOut(1, first, value.size(), smaller);
            leaveOut(1, 0, first, smaller);
            for (int index = 0; index < value.size() && budgetAfter(smaller) > 0; index++) {
                List<T> steps = new ArrayList<>(value);
                steps.set(index, simpler.apply(value.get(index)));
                if (!steps.equals(value)) {
                    smaller.add(new Script<>(steps, simpler, 1, 0, budgetAfter(smaller) - steps.size()));
                }
            }
            return smaller.stream().map(script -> script);
        }

        private void leaveOut(int size, int first, int end, List<Script<T>> smaller) {
            for (int start = first; start < end && budgetAfter(smaller) > 0; start += size) {
                List<T> steps = new ArrayList<>(value);
                steps.subList(start, Math.min(start + size, steps.size())).clear();
                smaller.add(new Script<>(steps, simpler, size, start, budgetAfter(smaller) - steps.size()));
            }
        }

        private int budgetAfter(List<Script<T>> tried) {
            return tried.isEmpty() ? budget : tried.get(tried.size() - 1).budget;
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(value.size());
        }
    }
}
