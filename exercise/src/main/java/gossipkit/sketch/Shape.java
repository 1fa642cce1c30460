package gossipkit.sketch;

/**
 * The size of a Bloom filter.
 *
 * @param bits m, the number of its bits: 2 to {@link #MAX_BITS}
 * @param hashes k, the number of positions of each item: 1 to 32
 */
public record Shape(int bits, int hashes) {

    /** The most bits that a filter can have: 2^24, which take 2 MB. */
    public static final int MAX_BITS = 1 << 24;

    private static final int MAX_HASHES = 32;

    /** @throws IllegalArgumentException if a number is out of its range */
    public Shape {
        if (bits < 2 || bits > MAX_BITS) {
            throw new IllegalArgumentException("a shape has 2 to " + MAX_BITS + " bits, not " + bits);
        }
        if (hashes < 1 || hashes > MAX_HASHES) {
            throw new IllegalArgumentException("a shape has 1 to " + MAX_HASHES + " hashes, not " + hashes);
        }
    }

    /** How many bytes the bits take: m / 8, rounded up. */
    public int bytes() {
        return (bits + Byte.SIZE - 1) / Byte.SIZE;
    }

    /** {@code 20 bits, 3 hashes}. */
    @Override
    public String toString() {
        return bits + " bits, " + hashes + (hashes == 1 ? " hash" : " hashes");
    }
}
