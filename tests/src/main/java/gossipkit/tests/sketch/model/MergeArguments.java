package gossipkit.tests.sketch.model;

import gossipkit.sketch.Hasher;
import gossipkit.sketch.SketchSettings;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;

/** Builds the arguments of a merge {@link Step}. A step holds only a recipe, as 65,536 registers overfill a token. */
final class MergeArguments {

    /** Even the sum of two such ranks fits a register, so a merge that adds them gets a diagram, not a crash. */
    private static final int NOISE_RANK_MAX = 24;

    /** The number of registers with which {@link #border} fine-tunes the raw estimate. */
    private static final int FINE_REGISTERS = 6;

    private MergeArguments() {}

    static SketchContents by(Step step, Hasher hasher) {
        SketchSettings settings = step.settings();
        return switch (step.action()) {
            case MERGE_NOISE -> noise(settings, new SplittableRandom(step.number()), step.rate());
            case MERGE_BITS ->
                noise(settings, new SplittableRandom(step.number()), step.rate())
                        .with(allAtRank(settings, 0).registers());
            case MERGE_LOAD -> load(settings, new SplittableRandom(step.number()), step.rate());
            case MERGE_EQUAL -> allAtRank(settings, (int) step.number());
            case MERGE_BELOW_BORDER -> border(settings, (int) step.number(), false);
            case MERGE_ABOVE_BORDER -> border(settings, (int) step.number(), true);
            default -> SketchContents.of(settings, hasher, Item.setOf(step.items()));
        };
    }

    private static SketchContents allAtRank(SketchSettings settings, int rank) {
        byte[] ranks = new byte[1 << settings.precision()];
        Arrays.fill(ranks, (byte) rank);
        return new SketchContents(settings, new BitSet(), ranks);
    }

    private static SketchContents noise(SketchSettings settings, SplittableRandom random, double share) {
        BitSet bits = new BitSet();
        for (int bit = 0; bit < settings.shape().bits(); bit++) {
            bits.set(bit, random.nextDouble() < share);
        }
        byte[] ranks = new byte[1 << settings.precision()];
        for (int register = 0; register < ranks.length; register++) {
            ranks[register] = (byte) (random.nextDouble() < share ? random.nextInt(1, NOISE_RANK_MAX + 1) : 0);
        }
        return new SketchContents(settings, bits, ranks);
    }

    /** A register that is given n items on average holds at most k with the probability exp(-n / 2^k). */
    private static SketchContents load(SketchSettings settings, SplittableRandom random, double itemsPerRegister) {
        double[] atMost = new double[SketchContents.highestRank(settings.precision())];
        Arrays.setAll(atMost, rank -> StrictMath.exp(-Math.scalb(itemsPerRegister, -rank)));
        byte[] ranks = new byte[1 << settings.precision()];
        for (int register = 0; register < ranks.length; register++) {
            double quantile = random.nextDouble();
            while (ranks[register] < atMost.length && quantile >= atMost[ranks[register]]) {
                ranks[register]++;
            }
        }
        return new SketchContents(settings, new BitSet(), ranks);
    }

    /**
     * Builds r registers whose raw estimate is just above or below 2.5 r, the border of rule E2. Raises most in turn
     * until it is above. The last few fill the gap, each with one binary digit. {@code zeros} (at most r / 8) stay 0.
     */
    private static SketchContents border(SketchSettings settings, int zeros, boolean above) {
        byte[] ranks = new byte[1 << settings.precision()];
        int coarse = ranks.length - zeros - FINE_REGISTERS;
        double gap =
                ExpectedEstimate.alpha(ranks.length) * ranks.length / ExpectedEstimate.SMALL_RANGE - coarse - zeros;
        for (int register = 0; gap <= 0; register = (register + 1) % coarse) {
            ranks[register]++;
            gap += Math.scalb(1.0, -ranks[register]);
        }
        for (int register = coarse; register < coarse + FINE_REGISTERS; register++) {
            ranks[register] = (byte) -Math.getExponent(gap);
            gap -= Math.scalb(1.0, -ranks[register]);
        }
        if (!above) {
            ranks[coarse + FINE_REGISTERS - 1]--;
        }
        return new SketchContents(settings, new BitSet(), ranks);
    }
}
