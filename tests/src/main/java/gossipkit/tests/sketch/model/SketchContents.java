package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/** The Bloom filter bits and HyperLogLog registers that a sketch should hold. Callers must not modify them. */
record SketchContents(SketchSettings settings, BitSet bits, byte[] ranks) {

    /** Returns the contents after adding the items (rules F2 and H3). */
    static SketchContents of(SketchSettings settings, Hasher hasher, Collection<Bytes> items) {
        BitSet bits = new BitSet();
        byte[] ranks = new byte[1 << settings.precision()];
        for (Bytes item : items) {
            Hash hash = hasher.hash(settings.salt(), item);
            positions(settings.shape(), hash).forEach(bits::set);
            int register = register(settings.precision(), hash);
            ranks[register] = (byte) Math.max(ranks[register], rank(settings.precision(), hash));
        }
        return new SketchContents(settings, bits, ranks);
    }

    /** Returns the bit positions of a hash (rule F1). */
    static List<Integer> positions(Shape shape, Hash hash) {
        long start = Long.remainderUnsigned(hash.first(), shape.bits());
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < shape.hashes(); i++) {
            positions.add((int) ((start + i * step(shape, hash)) % shape.bits()));
        }
        return positions;
    }

    static long step(Shape shape, Hash hash) {
        return 1 + Long.remainderUnsigned(hash.second(), shape.bits() - 1);
    }

    /** Returns the register that the highest bits of the hash select (rule H1). */
    static int register(int precision, Hash hash) {
        return (int) (hash.first() >>> (Long.SIZE - precision));
    }

    /** Returns one more than the number of leading zeros after the register's bits (rule H2). */
    static int rank(int precision, Hash hash) {
        int rank = 1;
        for (int bit = Long.SIZE - precision - 1; bit >= 0 && (hash.first() >>> bit & 1) == 0; bit--) {
            rank++;
        }
        return rank;
    }

    static int highestRank(int precision) {
        return Long.SIZE + 1 - precision;
    }

    static BitSet bitsOf(Filter filter) {
        return BitSet.valueOf(filter.content().toArray());
    }

    /** Returns the result of a merge (rules M1 and M2). */
    SketchContents plus(SketchContents other) {
        BitSet union = (BitSet) bits.clone();
        union.or(other.bits);
        byte[] higher = ranks.clone();
        for (int register = 0; register < higher.length; register++) {
            higher[register] = (byte) Math.max(higher[register], other.ranks[register]);
        }
        return new SketchContents(settings, union, higher);
    }

    Filter filter() {
        Shape shape = settings.shape();
        return new Filter(shape, settings.salt(), Bytes.of(Arrays.copyOf(bits.toByteArray(), shape.bytes())));
    }

    Registers registers() {
        return new Registers(Bytes.of(ranks));
    }

    /** Whether the filter has the shape and the salt of the settings. */
    boolean fits(Filter filter) {
        return filter != null && filter.shape().equals(settings.shape()) && filter.salt() == settings.salt();
    }

    boolean fits(Registers registers) {
        return registers != null && registers.precision() == settings.precision();
    }

    boolean matches(Filter filter) {
        return fits(filter) && bitsOf(filter).equals(bits);
    }

    boolean matches(Registers registers) {
        return fits(registers) && Arrays.equals(registers.ranks().toArray(), ranks);
    }

    /** Returns a copy with the filter's bits, or these contents if the filter does not fit. */
    SketchContents with(Filter filter) {
        return fits(filter) ? new SketchContents(settings, bitsOf(filter), ranks) : this;
    }

    /** Returns a copy with the given registers, or these contents if they do not fit. */
    SketchContents with(Registers registers) {
        return fits(registers)
                ? new SketchContents(settings, bits, registers.ranks().toArray())
                : this;
    }
}
