package gossipkit.tests.sketch.history;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Demands;
import gossipkit.tests.Measurement;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Transcript;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Ordinary use of sketches, for the guarantees of the lab "sketch". It compares their answers with the true set, and
 * never inspects their filters and registers. Their salt, a number mixed into each hash, is below {@link #SALTS}.
 */
public record Workload(long salt) {

    public static final int SALTS = 100;

    private static final int SHARED_ITEMS = 50;
    private static final double RATE = 0.01;
    private static final double LOW_RATE = 1e-6;
    private static final int ABSENT_ITEMS = 800;
    private static final int FALSE_POSITIVES_MAX = 32;
    private static final int DIGEST_ITEMS = 200;

    /** A filter that is soon full, which must not stop the counting. */
    private static final Shape TINY = new Shape(20, 3);

    /** With so few registers, a thousand items are beyond the range of small counts. */
    private static final int PRECISION = 8;

    private static final List<Integer> COUNTS = List.of(16, 60, 120, 250, 500, 750, 1000);
    private static final int COUNTED_ITEMS = 70;
    private static final int ITEMS_PER_REGISTER = 100;

    /** Demands that after gossip, members find the items that others have added. */
    public void demandNoFalseNegative() {
        List<Bytes> items = items("item", SHARED_ITEMS);
        for (SketchSettings settings : List.of(
                sizedFor(items, LOW_RATE).withSalt(Long.MIN_VALUE + salt),
                settings().withShape(TINY))) {
            List<Sketch> members = members(Transcript.begin(settings.withPrecision(4)), items);
            members.get(0).shapeFor(1, RATE);
            demandFound(members.get(0), items.subList(0, items.size() / 2), "before any gossip, member a");
            // An answer from before the gossip must not be remembered.
            members.get(2).mightContain(items.get(0));
            gossip(members);
            demandFound(members.get(2), items, "after two rounds of gossip, member c");
            List<Bytes> later = items("later", 5);
            later.forEach(members.get(2)::add);
            gossip(members);
            demandFound(members.get(1), later, "after more items and more gossip, member b");
        }
    }

    private static void demandFound(Sketch sketch, List<Bytes> items, String who) {
        long notFound =
                items.stream().filter(item -> !sketch.mightContain(item)).count();
        Measurement.of(who + " is asked for " + items.size() + " added items. Not found", notFound)
                .demandNone();
    }

    /** A digest (a Bloom filter of given items, with its own shape) holds all its items, and the sketch loses none. */
    public void demandNoFalseNegativeWithDigest() {
        List<Bytes> items = items("item", SHARED_ITEMS);
        Sketch sketch = Transcript.begin(settings()).sketch("a");
        items.forEach(sketch::add);
        sketch.digest(Set.of(), RATE);
        Set<Bytes> notFound = lacking(sketch, 10 * RATE, items, items);
        Measurement.of("items that lacking does not find in their own digest", notFound.size())
                .demandNone();
        demandFound(sketch, items, "after digest and lacking, member a");
    }

    /** A filter of the size that the subject itself chooses has few false positives. */
    public void demandFewFalsePositives() {
        List<Bytes> items = items("item", 2 * SHARED_ITEMS);
        List<Sketch> members = members(Transcript.begin(sizedFor(items, RATE)), items);
        gossip(members);
        long found = items("other", ABSENT_ITEMS).stream()
                .filter(members.get(0)::mightContain)
                .count();
        Measurement.of("false positives among " + ABSENT_ITEMS + " other items, in a filter sized for 1 %", found)
                .demandAtMost(FALSE_POSITIVES_MAX, "about " + Math.round(ABSENT_ITEMS * RATE));
        demandLargeFilterUsed();
    }

    /** Items must spread over all of a large filter. One merge stands in for thousands of adds. */
    private void demandLargeFilterUsed() {
        Shape large = new Shape(1 << 19, 7);
        byte[] content = new byte[large.bytes()];
        Arrays.fill(content, 0, content.length / 8, (byte) 0xff);
        Sketch sketch = Transcript.begin(settings().withShape(large)).sketch("a");
        sketch.merge(new Filter(large, salt, Bytes.of(content)), sketch.registers());
        long found = items("other", 40).stream().filter(sketch::mightContain).count();
        Measurement.of(
                        "false positives among 40 other items, in a filter of 2^19 bits whose first eighth is set",
                        found)
                .demandAtMost(20, "about 0");
    }

    /** A digest has few false positives, even among items that an earlier digest held. */
    public void demandFewFalsePositivesWithDigest() {
        Sketch sketch = Transcript.begin(settings().withShape(TINY)).sketch("a");
        List<Bytes> others = items("other", DIGEST_ITEMS);
        sketch.digest(new TreeSet<>(others), RATE);
        Set<Bytes> notFound = lacking(sketch, RATE, items("item", DIGEST_ITEMS), others);
        String what = "false positives among " + DIGEST_ITEMS + " other items, in a digest sized for 1 %";
        Measurement.of(what, DIGEST_ITEMS - notFound.size()).demandAtMost(DIGEST_ITEMS / 8, "about 2");
    }

    private static Set<Bytes> lacking(Sketch sketch, double rate, List<Bytes> inDigest, List<Bytes> asked) {
        Filter digest = sketch.digest(new TreeSet<>(inDigest), rate);
        return Objects.requireNonNullElse(sketch.lacking(digest, new TreeSet<>(asked)), Set.of());
    }

    /** The estimate is within a quarter of the true count, from few items to many. */
    public void demandNearEstimates() {
        demandNearEstimates(PRECISION, COUNTS);
        demandNearEstimates(12, List.of(0, 16));
        demandNearEstimates(16, List.of(16));
        List.of(4, 5, 6, 10, 16).forEach(this::demandNearLargeEstimate);
        demandNearEstimateFromRanks();
    }

    /** Uses few registers, as empty ones can hide wrong ranks from {@code add}. The estimate is therefore rough. */
    private void demandNearEstimateFromRanks() {
        int count = 300;
        Sketch sketch =
                Transcript.begin(settings().withShape(TINY).withPrecision(4)).sketch("a");
        items("item", count).forEach(sketch::add);
        Measurement estimate = Measurement.of(
                "a sketch with 16 registers got " + count + " different items. Its estimate", sketch.estimate());
        estimate.demandAtLeast(count / 3, "roughly " + count);
        estimate.demandAtMost(count * 3, "roughly " + count);
    }

    /**
     * No register is empty, so only the raw estimate can count. One merge stands in for the adds: after n items each, a
     * share of exp(-n / 2^k) of the registers holds at most k.
     */
    private void demandNearLargeEstimate(int precision) {
        byte[] ranks = new byte[1 << precision];
        int register = 0;
        for (byte rank = 1; register < ranks.length; rank++) {
            int end = (int) Math.round(ranks.length * StrictMath.exp(-Math.scalb((double) ITEMS_PER_REGISTER, -rank)));
            Arrays.fill(ranks, register, end, rank);
            register = end;
        }
        Sketch sketch = Transcript.begin(settings().withShape(TINY).withPrecision(precision))
                .sketch("a");
        sketch.merge(new Filter(TINY, salt, Bytes.parse("ffff0f")), new Registers(Bytes.of(ranks)));
        int count = ITEMS_PER_REGISTER * ranks.length;
        demandNear(
                count,
                sketch,
                "a sketch has merged " + ranks.length + " registers that are typical of " + count + " items");
    }

    private static void demandNear(int count, Sketch sketch, String run) {
        Measurement estimate = Measurement.of(run + ". Its estimate", sketch.estimate());
        estimate.demandAtLeast(count - count / 4, "about " + count);
        estimate.demandAtMost(count + count / 4, "about " + count);
    }

    private void demandNearEstimates(int precision, List<Integer> counts) {
        Sketch sketch = Transcript.begin(settings().withShape(TINY).withPrecision(precision))
                .sketch("a");
        // These items are added again below, and must count only once.
        items("item", counts.get(0)).forEach(sketch::add);
        int added = 0;
        for (int count : counts) {
            items("item", count).subList(added, count).forEach(sketch::add);
            added = count;
            demandNear(
                    count,
                    sketch,
                    "a sketch with " + (1 << precision) + " registers got " + count + " different items");
        }
    }

    /** After gossip, each member has the estimate of one sketch that was given all items. */
    public void demandSameEstimateAfterGossip() {
        // So few registers that the estimate comes from their ranks, and not from the number of empty ones.
        demandSameEstimateAfterGossip(settings().withShape(TINY).withPrecision(4), items("item", COUNTED_ITEMS));
        demandSameEstimateAfterGossip(settings(), items("item", 20));
    }

    private void demandSameEstimateAfterGossip(SketchSettings settings, List<Bytes> items) {
        Transcript run = Transcript.begin(settings);
        Sketch alone = run.sketch("alone");
        items.forEach(alone::add);
        List<Sketch> members = members(run, items);
        // An earlier estimate must not be remembered.
        members.forEach(Sketch::estimate);
        gossip(members);
        long expected = alone.estimate();
        members.forEach(member -> demandEstimate(expected, member, "two rounds of gossip"));
        Shape shape = settings.shape();
        for (SketchSettings other : List.of(
                settings.withSalt(salt + 1),
                settings.withPrecision(settings.precision() + 1),
                settings.withShape(new Shape(shape.bits() + 1, shape.hashes())),
                settings.withShape(new Shape(shape.bits(), shape.hashes() + 1)))) {
            Filter filter = new Filter(
                    other.shape(),
                    other.salt(),
                    Bytes.parse("01".repeat(other.shape().bytes())));
            members.get(0).merge(filter, new Registers(Bytes.parse("09".repeat(1 << other.precision()))));
            demandEstimate(expected, members.get(0), "it was offered a sketch with other settings");
        }
    }

    /** The items given to {@code digest} and {@code lacking} must not change the estimate. */
    public void demandSameEstimateAfterDigest() {
        Sketch sketch = Transcript.begin(settings()).sketch("a");
        lacking(sketch, RATE, items("item", SHARED_ITEMS), items("other", SHARED_ITEMS));
        Measurement.of("the estimate of a sketch without items, after digest and lacking", sketch.estimate())
                .demandNone();
    }

    private static void demandEstimate(long expected, Sketch member, String after) {
        long found = member.estimate();
        String what = "a sketch that has added all items estimates " + expected + ", but a member estimates " + found;
        Measurement.of(what + " after " + after + ". Difference", Math.abs(found - expected))
                .demandNone();
    }

    /** Three members: a and b share the items, and both have some of them. c has none. */
    private static List<Sketch> members(Transcript run, List<Bytes> items) {
        List<Sketch> members = List.of(run.sketch("a"), run.sketch("b"), run.sketch("c"));
        int overlap = items.size() / 10;
        items.subList(0, items.size() / 2 + overlap).forEach(members.get(0)::add);
        items.subList(items.size() / 2, items.size()).forEach(members.get(1)::add);
        return members;
    }

    /** Gossips twice around the ring, starting with the last member, so that much arrives twice or comes back. */
    private static void gossip(List<Sketch> members) {
        for (int turn = 0; turn < 2 * members.size(); turn++) {
            Sketch sender = members.get((turn + members.size() - 1) % members.size());
            members.get(turn % members.size()).merge(sender.filter(), sender.registers());
        }
    }

    private SketchSettings sizedFor(List<Bytes> items, double rate) {
        Shape shape = Transcript.begin(settings()).sketch("a").shapeFor(items.size(), rate);
        Demands.demand("S1", shape != null, "a shape from shapeFor", "null");
        return settings().withShape(shape);
    }

    private SketchSettings settings() {
        return SketchSettings.defaults().withSalt(salt);
    }

    private static List<Bytes> items(String prefix, int count) {
        return Item.numbered(prefix, count).stream().map(Item::bytes).toList();
    }
}
