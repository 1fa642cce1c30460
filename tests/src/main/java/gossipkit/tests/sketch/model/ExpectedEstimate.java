package gossipkit.tests.sketch.model;

import gossipkit.sketch.Hasher;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import java.util.stream.IntStream;

/** Checks a sketch's HyperLogLog estimate against its r registers (rules E1 to E3), and explains a wrong one. */
final class ExpectedEstimate {

    static final double SMALL_RANGE = 2.5;

    /** Within this distance of 2.5 r, a raw estimate (E1's formula) may count as small (rule E2) or not. */
    private static final double BORDER_TOLERANCE = 1e-6;

    private static final double RELATIVE_ERROR = 1e-9;

    /** From this estimate on, the HyperLogLog paper corrects for 32-bit hashes. Rule E3 does not. */
    private static final double LARGE_RANGE = 0x1p32 / 30;

    private static final int FULL_DIAGRAM_MAX = 16;

    private final SketchContents held;
    private final int r;

    private final int[] rankCounts = new int[Long.SIZE];

    private final double sum;
    private final double raw;

    ExpectedEstimate(SketchContents held) {
        this.held = held;
        this.r = held.ranks().length;
        for (byte rank : held.ranks()) {
            rankCounts[rank]++;
        }
        this.sum = IntStream.range(0, rankCounts.length)
                .mapToDouble(rank -> Math.scalb((double) rankCounts[rank], -rank))
                .sum();
        this.raw = alpha(r) * r * r / sum;
    }

    static double alpha(int registers) {
        return switch (registers) {
            case 16 -> 0.673;
            case 32 -> 0.697;
            case 64 -> 0.709;
            default -> 0.7213 / (1 + 1.079 / registers);
        };
    }

    boolean allows(long found) {
        return isNear(found, exact(-BORDER_TOLERANCE), 0.5) || isNear(found, exact(BORDER_TOLERANCE), 0.5);
    }

    /** Explains an answer that is not allowed. */
    RuleBroken broken(long found) {
        String calculation = String.format(
                Locale.ROOT,
                "\nr = %d, alpha = %.6f, sum of 2^-rank = %.9g, z = %d\nraw estimate = %.6f, 2.5 r = %.0f",
                r,
                alpha(r),
                sum,
                rankCounts[0],
                raw,
                SMALL_RANGE * r);
        String small = rankCounts[0] == 0 ? "" : String.format(Locale.ROOT, ", r ln(r / z) = %.3f", linearCounting());
        String ranks = Texts.list(IntStream.range(0, rankCounts.length)
                .filter(rank -> rankCounts[rank] > 0)
                .mapToObj(rank -> rankCounts[rank] + " x " + rank)
                .toList());
        String drawing = RowDiagram.ofRegisters(r).row("holds", held.ranks()).marking(register -> false);
        return new RuleBroken(
                clauseBrokenBy(found),
                "estimate(): " + Math.round(exact(0)),
                found + calculation + small + (r > FULL_DIAGRAM_MAX ? "\nthe registers hold " + ranks : "") + drawing);
    }

    /** All three rules affect the same number, so new sketches of the subject are probed to find the broken one. */
    private String clauseBrokenBy(long found) {
        if (allows(estimateOfNewSketch(held))) {
            return "E3.the-registers-of-now";
        }
        SketchContents plain = contentsForE1(held.settings());
        if (!isNear(estimateOfNewSketch(plain), new ExpectedEstimate(plain).raw, 1)) {
            return "E1";
        }
        if (raw > LARGE_RANGE) {
            return "E3.large-counts";
        } else if (isNear(found, exact(0), 1)) {
            return "E3.rounded";
        }
        boolean usedZeros = rankCounts[0] > 0 && isNear(found, linearCounting(), 1);
        if (raw <= SMALL_RANGE * r && rankCounts[0] > 0) {
            return isNear(found, raw, 1) ? "E2.used-for-small-counts" : "E2.formula";
        }
        return usedZeros || raw <= SMALL_RANGE * r ? "E2.only-for-small-counts" : "E1";
    }

    /**
     * Registers for which only E1 matters. Their estimate is about 10^8: every digit of alpha counts, but it is below
     * the large range. Half of them hold a rank that is too high for an int shift, and is lost in a float sum.
     */
    private static SketchContents contentsForE1(SketchSettings settings) {
        int low = 26 - settings.precision();
        byte[] ranks = new byte[1 << settings.precision()];
        Arrays.fill(ranks, (byte) (low + 24));
        Arrays.fill(ranks, 0, ranks.length / 2, (byte) low);
        return new SketchContents(settings, new BitSet(), ranks);
    }

    private static long estimateOfNewSketch(SketchContents contents) {
        Sketch sketch = Subject.make(Sketch.class, contents.settings(), Hasher.plain());
        // One bit is set, since a buggy merge may skip the registers if the filter is empty.
        BitSet oneBit = BitSet.valueOf(new long[] {1});
        sketch.merge(new SketchContents(contents.settings(), oneBit, contents.ranks()).filter(), contents.registers());
        return sketch.estimate();
    }

    /** The correct estimate before rounding, if the range of small counts ends at 2.5 r + {@code borderShift}. */
    private double exact(double borderShift) {
        boolean small = raw <= SMALL_RANGE * r + borderShift && rankCounts[0] > 0;
        return small ? linearCounting() : Math.min(raw, Long.MAX_VALUE);
    }

    /** The estimate for small counts, from the number of empty registers (rule E2). */
    private double linearCounting() {
        return r * StrictMath.log((double) r / rankCounts[0]);
    }

    private static boolean isNear(long found, double exact, double distance) {
        return Math.abs(found - exact) <= distance + RELATIVE_ERROR * exact;
    }
}
