package gossipkit.tests.sketch.history;

import static gossipkit.tests.sketch.model.Sizing.LN2;

import gossipkit.sketch.Shape;
import gossipkit.tests.Awkward;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

/** Generates the "sketch" histories that test {@code shapeFor}, which sizes a Bloom filter. */
public final class SizeHistories {

    public static final int TRIES = 10;

    static final double LEAST_RATE = 1e-9;
    static final double MOST_RATE = 0.5;
    static final List<Double> RATES = List.of(0.01, 0.1, MOST_RATE, LEAST_RATE, 0.3, 0.001, 0.25, 0.05, 1e-6, 0.4);

    /** A distance from a rounding border that is just too large for the rules to allow rounding either way. */
    private static final double STRICT_OFFSET = 1e-5;

    /** A distance at which either rounding is allowed. At MAX_BITS, the subject must still keep the limit. */
    private static final double TOLERATED_OFFSET = 5e-7;

    private SizeHistories() {}

    /** Any arguments and settings. In the last two histories, the sketch has items, and must keep them. */
    public static Arbitrary<List<Step>> ordinary() {
        return HistoryBuilder.all("size", (script, draw) -> {
            script.begin(script.nextSettings());
            double rate = RATES.get(draw.number() % RATES.size());
            script.then(Step.size(1, rate), Step.size(2, rate), Step.size(0, rate));
            script.fillTo(30, () -> {
                long items = draw.oneIn(2) ? draw.between(1, 20) : (long) script.anyMagnitude(1, 2e7);
                double other = script.anyMagnitude(LEAST_RATE, MOST_RATE);
                script.then(Step.size(items, rate), Step.size(items, other), Step.size(items + 1, other));
                if (draw.number() >= TRIES - 2) {
                    script.then(Step.add(script.plainItem()), Step.ask(script.knownItem()));
                }
            });
        });
    }

    /** Sizes next to the borders of rounding, next to the limit, and far beyond it. */
    public static Arbitrary<List<Step>> borders() {
        return HistoryBuilder.all("borders of size", (script, draw) -> {
            long items = (long) script.anyMagnitude(10, 500_000);
            long bits = items * draw.between(2, 30) + draw.below(10);
            script.then(sizeFor(items, bits - STRICT_OFFSET), sizeFor(items, bits + STRICT_OFFSET));
            // With these bits, S2 gives a whole number and a half, as nearly as it can.
            long half = (long) ((draw.between(1, 20) + 0.5) * items / LN2);
            script.then(sizeFor(items, half - 0.5), sizeFor(items, half + 0.5));
            long many = draw.between(400_000, 11_000_000);
            for (int beyond = -1; beyond <= 1; beyond++) {
                script.then(sizeFor(many, Shape.MAX_BITS + beyond - 0.5));
            }
            double rate = RATES.get(draw.number() % RATES.size());
            Awkward.NUMBERS.forEach(number -> script.then(Step.size(number, rate)));
            script.then(Step.size(3_000_000, rate), Step.size(30_000_000, rate), Step.size(Long.MAX_VALUE, rate));
            for (int beyond = -1; beyond <= 1; beyond++) {
                script.then(sizeFor(many, Shape.MAX_BITS + beyond * TOLERATED_OFFSET));
            }
        });
    }

    /** Returns the call for which rule S1 gives the given number of bits before rounding. */
    private static Step sizeFor(long items, double bits) {
        return Step.size(items, StrictMath.exp(-bits * LN2 * LN2 / items));
    }
}
