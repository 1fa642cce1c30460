package gossipkit.exercise.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Uses all that the rules leave free. It works only when it is asked for a result, and hashes an item anew for each
 * position. Near a border it rounds the other way, and its estimates are as far off as they may be. Its first digest
 * has the salt of the settings, and its answers are in reverse order. It throws for what no check may ask.
 */
public final class SetSketch implements Sketch {

    private static final double ALMOST_FREE = 9e-7;
    private static final int BITS_MAX = 1 << 20;

    private final SketchSettings settings;
    private final Hasher hasher;
    private final List<Runnable> work = new ArrayList<>();
    private final Set<Long> usedSalts = new TreeSet<>();
    private boolean[] bits;
    private int[] ranks;

    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
    }

    @Override
    public void add(Bytes item) {
        Objects.requireNonNull(item);
        work.add(() -> {
            positions(settings.shape(), settings.salt(), item).forEach(position -> bits[position] = true);
            int rest = 64 - settings.precision();
            BigInteger[] parts = unsigned(hasher.hash(settings.salt(), item).first())
                    .divideAndRemainder(BigInteger.TWO.pow(rest));
            raise(parts[0].intValueExact(), rest - parts[1].bitLength() + 1);
        });
    }

    @Override
    public boolean mightContain(Bytes item) {
        catchUp();
        return positions(settings.shape(), settings.salt(), item).noneMatch(position -> !bits[position]);
    }

    @Override
    public Filter filter() {
        catchUp();
        return toFilter(settings.shape(), settings.salt(), bits);
    }

    @Override
    public Shape shapeFor(long items, double rate) {
        if (items < 0 || rate < 1e-9 || rate > 0.5) {
            throw new IllegalArgumentException("no check may ask for " + items + " items at " + rate);
        }
        double n = Math.max(items, 1);
        double exact = n * (-Math.log(rate) / Math.log(2)) / Math.log(2);
        int m = exact > Shape.MAX_BITS ? Shape.MAX_BITS : (int) Math.ceil(exact - ALMOST_FREE);
        return new Shape(m, Math.max(1, (int) Math.floor(m * Math.log(2) / n + 0.5 + ALMOST_FREE)));
    }

    @Override
    public Registers registers() {
        catchUp();
        byte[] bytes = new byte[ranks.length];
        IntStream.range(0, ranks.length).forEach(register -> bytes[register] = (byte) ranks[register]);
        return new Registers(Bytes.of(bytes));
    }

    @Override
    public boolean merge(Filter filter, Registers registers) {
        List<Object> given = List.of(filter.shape(), filter.salt(), registers.precision());
        return given.equals(List.of(settings.shape(), settings.salt(), settings.precision())) && work.add(() -> {
            byte[] content = filter.content().toArray();
            for (int position = 0; position < bits.length; position++) {
                bits[position] |= (content[position / 8] >> position % 8 & 1) == 1;
            }
            byte[] theirs = registers.ranks().toArray();
            IntStream.range(0, theirs.length).forEach(register -> raise(register, theirs[register]));
        });
    }

    @Override
    public long estimate() {
        catchUp();
        double r = ranks.length;
        double alpha = r < 128
                ? List.of(0.673, 0.697, 0.709).get(settings.precision() - 4)
                : 0.7213 / (1 + 1.079 / r);
        double value = alpha * r / IntStream.of(ranks).mapToDouble(rank -> Math.pow(2, -rank)).average().orElseThrow();
        long zeros = IntStream.of(ranks).filter(rank -> rank == 0).count();
        if (value < 2.5 * r - ALMOST_FREE && zeros > 0) {
            value = r * (Math.log(r) - Math.log(zeros));
        }
        return (long) Math.ceil(value * (1 - 9e-10) - 0.5);
    }

    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        List<Bytes> copy = List.copyOf(items);
        Shape shape = shapeFor(copy.size(), rate);
        long salt = settings.salt() - usedSalts.size();
        usedSalts.add(salt);
        boolean[] own = bitsFor(shape);
        copy.forEach(item -> positions(shape, salt, item).forEach(position -> own[position] = true));
        return toFilter(shape, salt, own);
    }

    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        byte[] content = digest.content().toArray();
        return Collections.unmodifiableSet(items.stream()
                .filter(item -> positions(digest.shape(), digest.salt(), item)
                        .anyMatch(position -> (content[position / 8] & 1 << position % 8) == 0))
                .collect(Collectors.toCollection(() -> new TreeSet<>(Comparator.<Bytes>reverseOrder()))));
    }

    /** The newest work comes first: the order does not matter. */
    private void catchUp() {
        if (bits == null) {
            bits = bitsFor(settings.shape());
            ranks = new int[1 << settings.precision()];
        }
        while (!work.isEmpty()) {
            work.remove(work.size() - 1).run();
        }
    }

    private void raise(int register, int rank) {
        if (rank > ranks[register]) {
            ranks[register] = rank;
        }
    }

    private IntStream positions(Shape shape, long salt, Bytes item) {
        BigInteger m = BigInteger.valueOf(shape.bits());
        return IntStream.range(0, shape.hashes()).map(i -> {
            Hash hash = hasher.hash(salt, item);
            BigInteger step = unsigned(hash.second()).mod(m.subtract(BigInteger.ONE)).add(BigInteger.ONE);
            return unsigned(hash.first()).add(step.multiply(BigInteger.valueOf(i))).mod(m).intValueExact();
        });
    }

    private static BigInteger unsigned(long number) {
        BigInteger low = BigInteger.valueOf(number & Long.MAX_VALUE);
        return number < 0 ? low.setBit(63) : low;
    }

    private static boolean[] bitsFor(Shape shape) {
        if (shape.bits() > BITS_MAX) {
            throw new IllegalArgumentException("no check may ask for a filter of " + shape);
        }
        return new boolean[shape.bits()];
    }

    private static Filter toFilter(Shape shape, long salt, boolean[] from) {
        byte[] content = new byte[shape.bytes()];
        for (int position = 0; position < from.length; position++) {
            content[position / 8] |= (byte) (from[position] ? 1 << position % 8 : 0);
        }
        return new Filter(shape, salt, Bytes.of(content));
    }
}
