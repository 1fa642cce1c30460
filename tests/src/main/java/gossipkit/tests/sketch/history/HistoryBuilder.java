package gossipkit.tests.sketch.history;

import gossipkit.net.Bytes;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;

/** Builds one "sketch" history. It draws ordinary settings and items, and edge cases on which careless code breaks. */
final class HistoryBuilder {

    /** The number of first histories with the settings of the instructions, so that a plain bug is easy to read. */
    private static final int ORDINARY_TRIES = 2;

    /** Filter sizes around the widths of a byte, an int and a long, and the smallest allowed size. */
    private static final List<Integer> BITS =
            List.of(32, 64, 65, 9, 2, 127, 33, 256, 3, 63, 8, 200, 129, 7, 1000, 16, 257, 100, 1024);

    private static final List<Integer> HASHES = List.of(2, 4, 1, 7, 3, 32, 5, 9, 2, 17, 8, 31, 3);

    private static final List<Long> SALTS =
            List.of(1L, -1L, 1000L, 1L << 32, Long.MAX_VALUE, 0L, Long.MIN_VALUE, 2L, (1L << 53) + 1, -3L, 1L << 31);

    /** Careless code confuses adjacent items: as text, as numbers, by their prefixes, or by their hash codes. */
    private static final List<Bytes> SIMILAR_ITEMS = List.of(
            Bytes.of(),
            Bytes.parse("00"),
            Bytes.parse("0000"),
            Bytes.parse("80"),
            Bytes.parse("ff"),
            Bytes.utf8("Aa"),
            Bytes.utf8("BB"),
            Bytes.utf8("bb"),
            Bytes.utf8("bb "),
            Bytes.parse("463ae54cb1a92977"),
            Bytes.parse("6dd3bb2435aac24a"),
            Bytes.parse("61".repeat(1_100) + "01"),
            Bytes.parse("61".repeat(1_100) + "02"));

    static final int SIMILAR_PAIRS = SIMILAR_ITEMS.size();

    private final Draw draw;
    private final SplittableRandom random;
    private final List<Item> items = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private SketchSettings settings = Step.SMALL;

    private HistoryBuilder(Draw draw) {
        this.draw = draw;
        this.random = new SplittableRandom(draw.below(Integer.MAX_VALUE));
    }

    /** Returns the histories that {@code generator} builds, one for each try of a check. */
    static Arbitrary<List<Step>> all(String name, BiConsumer<HistoryBuilder, Draw> generator) {
        return Scripts.of("sketch " + name, draw -> {
            HistoryBuilder script = new HistoryBuilder(draw);
            generator.accept(script, draw);
            return script.steps;
        });
    }

    List<Step> steps() {
        return steps;
    }

    SketchSettings begin(SketchSettings chosen) {
        settings = chosen;
        then(Step.begin(chosen));
        return chosen;
    }

    void then(Step... more) {
        steps.addAll(List.of(more));
    }

    /** Runs {@code episode} until the history has about this length. {@code Trial} picks its inspections by length. */
    void fillTo(int length, Runnable episode) {
        int end = length + draw.below(4);
        while (steps.size() < end) {
            episode.run();
        }
    }

    long anyLong() {
        return random.nextLong();
    }

    /** Returns a log-uniform random number between the bounds. */
    double anyMagnitude(double least, double most) {
        return Math.min(most, least * StrictMath.pow(most / least, random.nextDouble()));
    }

    /** Returns settings such that consecutive histories cycle through all sizes and salts. */
    SketchSettings nextSettings() {
        int turn = draw.number() - ORDINARY_TRIES;
        if (turn < 0) {
            return Step.SMALL;
        }
        Shape shape = new Shape(BITS.get(turn % BITS.size()), HASHES.get(turn % HASHES.size()));
        return new SketchSettings(shape, SALTS.get(turn % SALTS.size()), draw.between(4, 6));
    }

    /** Returns a merge of registers that are typical of {@code least} to {@code most} items each. */
    Step anyLoad(double least, double most) {
        return Step.mergeLoad(settings, anyLong(), anyMagnitude(least, most));
    }

    Shape anyShape() {
        return new Shape(draw.of(BITS), draw.of(HASHES));
    }

    long anySalt() {
        return draw.of(SALTS);
    }

    Item plainItem() {
        return remember(Item.plain("item" + random.nextInt(10_000)));
    }

    List<Item> similarPair(int turn) {
        return Stream.of(turn, turn + 1)
                .map(index -> remember(new Item(SIMILAR_ITEMS.get(index % SIMILAR_ITEMS.size()), List.of())))
                .toList();
    }

    /** An item of this history, or a new one if there is none. */
    Item knownItem() {
        return items.isEmpty() ? plainItem() : draw.of(items);
    }

    List<Item> some(int count, Supplier<Item> item) {
        return draw.steps(count, item).stream().distinct().toList();
    }

    /** Returns an item whose hash is an edge case for computing its bit positions (rule F1). */
    Item awkward(Shape shape) {
        return chosen(awkwardNumber(shape.bits()), awkwardNumber(shape.bits() - 1));
    }

    /** Returns an item with the other item's bit positions, shifted by the distance between two of them. */
    Item nearMiss(Item other, SketchSettings kind) {
        Hash hash = other.chosen().isEmpty()
                ? Hasher.plain().hash(kind.salt(), other.bytes())
                : other.chosen().get(0);
        long m = kind.shape().bits();
        long step = 1 + Long.remainderUnsigned(hash.second(), m - 1);
        long start = Long.remainderUnsigned(hash.first(), m) + (draw.oneIn(2) ? step : m - step);
        return chosen(start, hash.second());
    }

    /** An item with the same hash, or the same first half of it. If the other has no chosen hash, returns the other. */
    Item collidingWith(Item other) {
        if (other.chosen().isEmpty()) {
            return other;
        }
        Hash hash = other.chosen().get(0);
        return chosen(hash.first(), draw.oneIn(2) ? hash.second() : anyLong());
    }

    /** Returns an item for the register and rank. Its low bits may be all 0 or all 1, which breaks a logarithm. */
    Item ranked(int register, int rank) {
        int rest = Long.SIZE - settings.precision();
        long highestOne = 1L << (rest - rank);
        long tail = (highestOne - 1) & draw.of(List.of(0L, -1L, anyLong()));
        return chosen((long) register << rest | highestOne | tail, anyLong());
    }

    private long awkwardNumber(long modulus) {
        return switch (draw.below(6)) {
            case 0 -> draw.of(List.of(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE));
            case 1 -> draw.of(Awkward.NUMBERS);
            case 2 -> modulus * draw.between(1, 3) - draw.below(2);
            case 3 -> Long.divideUnsigned(-1, modulus) * modulus - draw.below(2);
            case 4 -> anyLong() << Integer.SIZE;
            default -> anyLong();
        };
    }

    private Item chosen(long first, long second) {
        return remember(Item.chosen("x" + items.size(), first, second));
    }

    private Item remember(Item item) {
        items.add(item);
        return item;
    }
}
