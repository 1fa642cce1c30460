package gossipkit.exercise.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The slowest class that a learner is likely to write. It has a boolean for each bit, and goes through all of them to
 * write or read a filter. It hashes anew for each position, computes with BigInteger, and reads a hash as text.
 */
public final class SetSketch implements Sketch {

    private final SketchSettings settings;
    private final Hasher hasher;
    private final boolean[] bits;
    private final int[] ranks;
    private long digests;

    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
        this.bits = new boolean[settings.shape().bits()];
        this.ranks = new int[(int) Math.pow(2, settings.precision())];
    }

    private List<Integer> positions(Bytes item, Shape shape, long salt) {
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < shape.hashes(); i++) {
            BigInteger m = BigInteger.valueOf(shape.bits());
            BigInteger start = unsigned(hasher.hash(salt, item).first()).mod(m);
            BigInteger step = unsigned(hasher.hash(salt, item).second())
                    .mod(m.subtract(BigInteger.ONE))
                    .add(BigInteger.ONE);
            positions.add(start.add(step.multiply(BigInteger.valueOf(i))).mod(m).intValue());
        }
        return positions;
    }

    private static BigInteger unsigned(long number) {
        return new BigInteger(Long.toUnsignedString(number));
    }

    private static boolean isSet(byte[] content, int bit) {
        return (content[bit / 8] & 1 << bit % 8) != 0;
    }

    private static Filter toFilter(boolean[] bits, Shape shape, long salt) {
        byte[] content = new byte[shape.bytes()];
        for (int bit = 0; bit < bits.length; bit++) {
            if (bits[bit]) {
                content[bit / 8] |= (byte) (1 << bit % 8);
            }
        }
        return new Filter(shape, salt, Bytes.of(content));
    }

    @Override
    public void add(Bytes item) {
        for (int position : positions(item, settings.shape(), settings.salt())) {
            bits[position] = true;
        }
        String hash = Long.toBinaryString(hasher.hash(settings.salt(), item).first());
        while (hash.length() < 64) {
            hash = "0" + hash;
        }
        int register = Integer.parseInt(hash.substring(0, settings.precision()), 2);
        int rank = 1;
        for (int i = settings.precision(); i < 64 && hash.charAt(i) == '0'; i++) {
            rank++;
        }
        ranks[register] = Math.max(ranks[register], rank);
    }

    @Override
    public boolean mightContain(Bytes item) {
        boolean all = true;
        for (int position : positions(item, settings.shape(), settings.salt())) {
            all &= bits[position];
        }
        return all;
    }

    @Override
    public Filter filter() {
        return toFilter(bits, settings.shape(), settings.salt());
    }

    @Override
    public Shape shapeFor(long items, double rate) {
        double n = items == 0 ? 1 : items;
        double size = Math.min(Math.ceil(-n * Math.log(rate) / Math.pow(Math.log(2), 2)), Shape.MAX_BITS);
        return new Shape((int) size, (int) Math.max(1, Math.round(size / n * Math.log(2))));
    }

    @Override
    public Registers registers() {
        byte[] content = new byte[ranks.length];
        for (int register = 0; register < ranks.length; register++) {
            content[register] = (byte) ranks[register];
        }
        return new Registers(Bytes.of(content));
    }

    @Override
    public boolean merge(Filter filter, Registers registers) {
        Objects.requireNonNull(filter);
        Objects.requireNonNull(registers);
        if (!filter.shape().equals(settings.shape())
                || filter.salt() != settings.salt()
                || registers.precision() != settings.precision()) {
            return false;
        }
        byte[] content = filter.content().toArray();
        for (int bit = 0; bit < bits.length; bit++) {
            bits[bit] |= isSet(content, bit);
        }
        byte[] given = registers.ranks().toArray();
        for (int register = 0; register < ranks.length; register++) {
            ranks[register] = Math.max(ranks[register], given[register]);
        }
        return true;
    }

    @Override
    public long estimate() {
        double r = ranks.length;
        double sum = 0;
        for (int rank : ranks) {
            sum += Math.pow(2, -rank);
        }
        int empty = 0;
        for (int rank : ranks) {
            if (rank == 0) {
                empty++;
            }
        }
        double alpha = r == 16 ? 0.673 : r == 32 ? 0.697 : r == 64 ? 0.709 : 0.7213 / (1 + 1.079 / r);
        double raw = alpha * r * r / sum;
        return Math.round(raw <= 2.5 * r && empty > 0 ? r * Math.log(r / empty) : raw);
    }

    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        Shape shape = shapeFor(items.size(), rate);
        long salt = digests++;
        boolean[] set = new boolean[shape.bits()];
        for (Bytes item : items) {
            for (int position : positions(item, shape, salt)) {
                set[position] = true;
            }
        }
        return toFilter(set, shape, salt);
    }

    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        Objects.requireNonNull(digest);
        Set<Bytes> lacking = new HashSet<>();
        for (Bytes item : items) {
            for (int position : positions(item, digest.shape(), digest.salt())) {
                if (!isSet(digest.content().toArray(), position)) {
                    lacking.add(item);
                }
            }
        }
        return lacking;
    }
}
