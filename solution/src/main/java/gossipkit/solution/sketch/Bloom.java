package gossipkit.solution.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Shape;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/** A Bloom filter of any shape and salt. A bit that is set stays set, so an item that was added is always found. */
final class Bloom {

    private static final double LN_2 = StrictMath.log(2);

    private final Shape shape;
    private final long salt;
    private final Hasher hasher;
    private final BitSet bits = new BitSet();

    Bloom(Shape shape, long salt, Hasher hasher) {
        this.shape = shape;
        this.salt = salt;
        this.hasher = hasher;
    }

    /** S1 and S2. With this shape, about half of the bits are set when all items are in. */
    static Shape shapeFor(long items, double rate) {
        double n = Math.max(1, items);
        double wanted = Math.ceil(-n * StrictMath.log(rate) / (LN_2 * LN_2));
        int size = (int) Math.min(wanted, Shape.MAX_BITS);
        int hashes = (int) Math.round(size / n * LN_2);
        return new Shape(size, Math.max(1, hashes));
    }

    void add(Bytes item) {
        positions(item).forEach(bits::set);
    }

    boolean mightContain(Bytes item) {
        return positions(item).allMatch(bits::get);
    }

    /** M1. The other filter must have this shape and salt. */
    void merge(Filter other) {
        bits.or(BitSet.valueOf(other.content().toArray()));
    }

    Filter toFilter() {
        // A BitSet leaves out the bytes after its last set bit.
        byte[] content = Arrays.copyOf(bits.toByteArray(), shape.bytes());
        return new Filter(shape, salt, Bytes.of(content));
    }

    /** F1. Start and step are below 2^24, and there are at most 32 positions: an int holds every sum. */
    private IntStream positions(Bytes item) {
        Hash hash = hasher.hash(salt, item);
        int m = shape.bits();
        int start = (int) Long.remainderUnsigned(hash.first(), m);
        int step = 1 + (int) Long.remainderUnsigned(hash.second(), m - 1);
        return IntStream.range(0, shape.hashes()).map(i -> (start + i * step) % m);
    }
}
