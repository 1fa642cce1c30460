package gossipkit.tests;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Shrinkable;

/**
 * Turns histories that a lab generates with plain code (scripts) into jqwik inputs. The {@link Minimiser} shrinks them
 * in place of jqwik, and may drop any step. So each step must be valid after any other steps.
 */
public final class Scripts {

    /** The tries of a check that takes {@link #growing} scripts. */
    public static final int TRIES = 60;

    /** How many of the {@link #TRIES} are large. */
    public static final int LARGE = 4;

    private static final int ORDINARY_TRIES = 12;

    private Scripts() {}

    /** Generates one script for each try. All checks of a grade get the same scripts for the same name. */
    public static <T> Arbitrary<List<T>> of(String name, Function<Draw, List<T>> script) {
        return of(name, script, UnaryOperator.identity());
    }

    /**
     * As {@link #of(String, Function)}, for steps that are not {@link Simplifiable}. The function {@code simpler}
     * returns a simpler step, or the same one if there is none.
     */
    public static <T> Arbitrary<List<T>> of(String name, Function<Draw, List<T>> script, UnaryOperator<T> simpler) {
        AtomicInteger tries = new AtomicInteger();
        return Arbitraries.fromGenerator(unused -> write(name, tries.getAndIncrement(), script, simpler));
    }

    /**
     * The histories for a check with {@link #TRIES} tries: first ordinary ones, in which a simple bug is easy to read,
     * then ones with edge-case values, and last the large ones.
     *
     * @param awkward writes a script with {@link Awkward} values
     * @param large writes one of {@link #LARGE} scripts in which something is large; {@link Draw#number} says which
     */
    public static <T> Arbitrary<List<T>> growing(
            String name, Arbitrary<List<T>> tame, Function<Draw, List<T>> awkward, Function<Draw, List<T>> large) {
        AtomicInteger tries = new AtomicInteger();
        return Arbitraries.fromGenerator(random -> {
            int number = tries.getAndIncrement();
            if (number < ORDINARY_TRIES) {
                return tame.generator(TRIES).next(random);
            }
            return number < TRIES - LARGE
                    ? write(name, number, awkward, UnaryOperator.identity())
                    : write(name, number % LARGE, large, UnaryOperator.identity());
        });
    }

    /** Histories of 1 to {@code lengthMax} steps. Each length is equally likely, where jqwik prefers short lists. */
    public static <T> Arbitrary<List<T>> uniform(Arbitrary<T> step, int lengthMax) {
        return step.list().ofMinSize(1).ofMaxSize(lengthMax).withSizeDistribution(RandomDistribution.uniform());
    }

    private static <T> Shrinkable<List<T>> write(
            String name, int number, Function<Draw, List<T>> script, UnaryOperator<T> simpler) {
        @SuppressWarnings("unchecked") // The scripts of one name have steps of one type.
        List<T> steps = (List<T>) RunState.current()
                .script(
                        name + " " + number,
                        id -> new Script<>(
                                script.apply(new Draw(number, new SplittableRandom(Subject.seedFor(id)))), simpler));
        return Shrinkable.unshrinkable(steps);
    }
}
