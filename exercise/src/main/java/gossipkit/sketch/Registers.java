package gossipkit.sketch;

import gossipkit.net.Bytes;

/**
 * The registers of a HyperLogLog, as members send them to each other. Each keeps the highest rank of its items. A rank
 * is 1 plus the number of leading zeros in {@link Hash#first}, after the p bits that choose the register.
 *
 * @param ranks one byte for each of the r = 2^p registers, register 0 first. Each holds 0 to 65 - p
 */
public record Registers(Bytes ranks) {

    static final int MIN_PRECISION = 4;
    static final int MAX_PRECISION = 16;

    /**
     * @throws NullPointerException if the ranks are null
     * @throws IllegalArgumentException if p is not one of 4 to 16, or a rank is out of its range
     */
    public Registers {
        int precision = Integer.numberOfTrailingZeros(ranks.size());
        if (Integer.bitCount(ranks.size()) != 1 || precision < MIN_PRECISION || precision > MAX_PRECISION) {
            throw new IllegalArgumentException("there are 2^p registers, with p from 4 to 16, not " + ranks.size());
        }
        int highest = Long.SIZE + 1 - precision;
        for (byte rank : ranks.toArray()) {
            if (rank < 0 || rank > highest) {
                throw new IllegalArgumentException(
                        "at precision " + precision + ", a register holds 0 to " + highest + ", not " + rank);
            }
        }
    }

    /** The precision p: there are 2^p registers. */
    public int precision() {
        return Integer.numberOfTrailingZeros(ranks.size());
    }
}
