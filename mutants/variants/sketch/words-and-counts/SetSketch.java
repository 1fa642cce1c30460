package gossipkit.exercise.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps its bits in words of 64, and only the registers that are above 0. It remembers its last estimate. The salts of
 * its digests come from a generator that goes through all longs before it repeats one.
 */
public final class SetSketch implements Sketch {

    private final SketchSettings settings;
    private final Hasher hasher;
    private final long[] words;
    private final Map<Integer, Integer> raised = new TreeMap<>();
    private Long estimated;
    private long nextSalt = -42;

    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
        this.words = wordsFor(settings.shape());
    }

    @Override
    public void add(Bytes item) {
        Hash hash = hasher.hash(settings.salt(), item);
        int p = settings.precision();
        int rank = 1;
        for (long probe = 1L << (63 - p); probe != 0 && (hash.first() & probe) == 0; probe >>>= 1) {
            rank++;
        }
        raise((int) (hash.first() >>> (64 - p)), rank);
        set(words, walk(settings.shape(), hash));
        estimated = null;
    }

    @Override
    public boolean mightContain(Bytes item) {
        return clearAmong(words, walk(settings.shape(), hasher.hash(settings.salt(), item))) == 0;
    }

    @Override
    public Filter filter() {
        return pack(settings.shape(), settings.salt(), words);
    }

    @Override
    public Shape shapeFor(long items, double rate) {
        long n = items == 0 ? 1 : items;
        double bitsPerItem = Math.log(1 / rate) / Math.pow(Math.log(2), 2);
        long m = Math.min((long) Math.ceil(bitsPerItem * n), Shape.MAX_BITS);
        double best = Math.log(2) * m / n;
        return new Shape((int) m, best < 1 ? 1 : (int) Math.rint(best));
    }

    @Override
    public Registers registers() {
        byte[] all = new byte[1 << settings.precision()];
        raised.forEach((register, rank) -> all[register] = rank.byteValue());
        return new Registers(Bytes.of(all));
    }

    @Override
    public boolean merge(Filter filter, Registers registers) {
        boolean fits = registers.precision() == settings.precision();
        fits &= filter.salt() == settings.salt();
        fits &= filter.shape().equals(settings.shape());
        if (fits) {
            long[] theirs = unpack(filter);
            for (int word = 0; word < words.length; word++) {
                words[word] |= theirs[word];
            }
            int register = 0;
            for (byte given : registers.ranks().toArray()) {
                raise(register++, given);
            }
            estimated = null;
        }
        return fits;
    }

    @Override
    public long estimate() {
        if (estimated == null) {
            estimated = (long) Math.rint(count());
        }
        return estimated;
    }

    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        Shape shape = shapeFor(items.size(), rate);
        long salt = nextSalt;
        nextSalt = salt * 6364136223846793005L + 1442695040888963407L;
        long[] fresh = wordsFor(shape);
        for (Bytes item : items) {
            set(fresh, walk(shape, hasher.hash(salt, item)));
        }
        return pack(shape, salt, fresh);
    }

    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        long[] known = unpack(Objects.requireNonNull(digest));
        Set<Bytes> answer = new HashSet<>();
        for (Bytes item : items) {
            if (clearAmong(known, walk(digest.shape(), hasher.hash(digest.salt(), item))) > 0) {
                answer.add(item);
            }
        }
        return answer;
    }

    private double count() {
        int r = 1 << settings.precision();
        int z = r - raised.size();
        double harmonic = z;
        for (int rank : raised.values()) {
            harmonic += 1.0 / (1L << rank);
        }
        double alpha = r == 16 ? 0.673 : r == 32 ? 0.697 : r == 64 ? 0.709 : 0.7213 * r / (r + 1.079);
        double perRegister = alpha * r / harmonic;
        return z > 0 && perRegister <= 2.5 ? -r * Math.log((double) z / r) : perRegister * r;
    }

    private void raise(int register, int rank) {
        if (rank > 0) {
            raised.merge(register, rank, Math::max);
        }
    }

    private static int[] walk(Shape shape, Hash hash) {
        int[] stops = new int[shape.hashes()];
        long at = Long.remainderUnsigned(hash.first(), shape.bits());
        long stride = Long.remainderUnsigned(hash.second(), shape.bits() - 1) + 1;
        for (int stop = 0; stop < stops.length; stop++) {
            stops[stop] = (int) at;
            at = at + stride < shape.bits() ? at + stride : at + stride - shape.bits();
        }
        return stops;
    }

    private static void set(long[] into, int[] stops) {
        for (int stop : stops) {
            into[stop >> 6] |= 1L << stop;
        }
    }

    private static int clearAmong(long[] in, int[] stops) {
        int clear = 0;
        for (int stop : stops) {
            clear += (int) (~in[stop >> 6] >>> stop & 1);
        }
        return clear;
    }

    private static long[] wordsFor(Shape shape) {
        return new long[(shape.bits() + 63) / 64];
    }

    private static Filter pack(Shape shape, long salt, long[] from) {
        byte[] bytes = new byte[shape.bytes()];
        for (int index = 0; index < bytes.length; index++) {
            bytes[index] = (byte) (from[index / 8] >>> index % 8 * 8);
        }
        return new Filter(shape, salt, Bytes.of(bytes));
    }

    private static long[] unpack(Filter filter) {
        long[] into = wordsFor(filter.shape());
        byte[] bytes = filter.content().toArray();
        for (int index = 0; index < bytes.length; index++) {
            into[index / 8] |= (bytes[index] & 0xffL) << index % 8 * 8;
        }
        return into;
    }
}
