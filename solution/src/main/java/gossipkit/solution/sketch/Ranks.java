package gossipkit.solution.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Registers;

/**
 * The registers of a HyperLogLog. One hash in 2^k has rank k, so the highest rank in a register tells about how many
 * different items have come there.
 */
final class Ranks {

    /** Up to so many items for each register, the empty registers give the better estimate (E2). */
    private static final double SMALL_LOAD = 2.5;

    private final int precision;
    private final byte[] ranks;

    Ranks(int precision) {
        this.precision = precision;
        this.ranks = new byte[1 << precision];
    }

    /** H1 and H2. */
    void add(long hash) {
        int rest = Long.SIZE - precision;
        int register = (int) (hash >>> rest);
        // The shift drops the register's bits. The zeros that it brings in must not be counted.
        int zeros = Math.min(Long.numberOfLeadingZeros(hash << precision), rest);
        raise(register, zeros + 1);
    }

    /** M2. The other registers must have this precision. */
    void merge(Registers other) {
        byte[] given = other.ranks().toArray();
        for (int register = 0; register < ranks.length; register++) {
            raise(register, given[register]);
        }
    }

    Registers toRegisters() {
        return new Registers(Bytes.of(ranks));
    }

    /** E1 to E3. */
    long estimate() {
        double r = ranks.length;
        double sum = 0;
        int empty = 0;
        for (byte rank : ranks) {
            sum += Math.scalb(1.0, -rank);
            empty += rank == 0 ? 1 : 0;
        }
        double raw = alpha() * r * r / sum;
        boolean small = raw <= SMALL_LOAD * r && empty > 0;
        // Math.round stops at Long.MAX_VALUE.
        return Math.round(small ? r * StrictMath.log(r / empty) : raw);
    }

    private void raise(int register, int rank) {
        ranks[register] = (byte) Math.max(ranks[register], rank);
    }

    private double alpha() {
        return switch (ranks.length) {
            case 16 -> 0.673;
            case 32 -> 0.697;
            case 64 -> 0.709;
            default -> 0.7213 / (1 + 1.079 / ranks.length);
        };
    }
}
