package gossipkit.tests.sketch.history;

import gossipkit.net.Bytes;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Measurement;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Transcript;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Ordinary use of sketches, for the guarantees. It compares their answers with the true set, and only passes filters and
 * registers on.
 *
 * @param salt of the settings, below {@link #SALTS}
 */
public record Workload(long salt) {

    /** How many different workloads there are. */
    public static final int SALTS = 100;

    private static final int SHARED_ITEMS = 50;
    private static final double RATE = 0.01;
    private static final int STRANGERS = 100;
    private static final int FALSE_POSITIVES_MAX = 15;

    /** With so few registers, a few hundred items are beyond the range of small counts. */
    private static final int PRECISION = 5;

    private static final int FEW_ITEMS = 8;
    private static final int MANY_ITEMS = 260;
    private static final int COUNTED_ITEMS = 70;

    /** A member that has added nothing finds all that the others have added, and so do they. */
    public void demandNoFalseNegative() {
        List<Bytes> items = items("item", SHARED_ITEMS);
        List<Sketch> members = members(Transcript.begin(sizedFor(items)), items);
        // An answer from before the gossip must not be remembered.
        members.get(2).mightContain(items.get(0));
        gossip(members);
        List<Integer> denied = IntStream.range(0, items.size())
                .filter(index -> !members.get((index + 2) % members.size()).mightContain(items.get(index)))
                .boxed()
                .toList();
        String example = denied.isEmpty() ? "" : ", such as item" + denied.get(denied.size() - 1) + ",";
        String what = "added items" + example + " that a member denies after two rounds of gossip, of " + items.size();
        Measurement.of(what, denied.size()).demandNone();
    }

    /** A filter of the size that the class itself chooses denies most other items. */
    public void demandFewFalsePositives() {
        List<Bytes> items = items("item", SHARED_ITEMS);
        List<Sketch> members = members(Transcript.begin(sizedFor(items)), items);
        gossip(members);
        long found = items("other", STRANGERS).stream()
                .filter(members.get(0)::mightContain)
                .count();
        Measurement.of("false positives among " + STRANGERS + " other items, in a filter sized for 1 %", found)
                .demandAtMost(FALSE_POSITIVES_MAX, "about 1");
    }

    /** The estimate is between half and twice the true count, for few items and for many. */
    public void demandNearEstimates() {
        Sketch sketch = Transcript.begin(settings().withPrecision(PRECISION)).sketch("a");
        List<Bytes> items = items("item", MANY_ITEMS);
        items.subList(0, FEW_ITEMS).forEach(sketch::add);
        // What comes again must not be counted again.
        items.subList(0, FEW_ITEMS).forEach(sketch::add);
        demandNear(FEW_ITEMS, sketch);
        items.subList(FEW_ITEMS, MANY_ITEMS).forEach(sketch::add);
        demandNear(MANY_ITEMS, sketch);
    }

    private static void demandNear(int count, Sketch sketch) {
        String what = "the estimate of " + count + " different items with " + (1 << PRECISION) + " registers";
        Measurement estimate = Measurement.of(what, sketch.estimate());
        estimate.demandAtLeast(count / 2, "about " + count);
        estimate.demandAtMost(count * 2L, "about " + count);
    }

    /** After gossip, each member has the estimate of one sketch that was given all items. */
    public void demandSameEstimateAfterGossip() {
        // So few registers that the estimate comes from their ranks, and not from the number of empty ones.
        Transcript run = Transcript.begin(settings().withPrecision(4));
        List<Bytes> items = items("item", COUNTED_ITEMS);
        Sketch alone = run.sketch("alone");
        items.forEach(alone::add);
        List<Sketch> members = members(run, items);
        // As above: an earlier estimate must not be remembered.
        members.forEach(Sketch::estimate);
        gossip(members);
        long expected = alone.estimate();
        long others =
                members.stream().filter(member -> member.estimate() != expected).count();
        String what = "members whose estimate after two rounds of gossip is not " + expected
                + ", that of one sketch with all " + items.size() + " items";
        Measurement.of(what, others).demandNone();
    }

    /** Three members: a and b share the items, and both have some of them. c has none. */
    private static List<Sketch> members(Transcript run, List<Bytes> items) {
        List<Sketch> members = List.of(run.sketch("a"), run.sketch("b"), run.sketch("c"));
        int overlap = items.size() / 10;
        items.subList(0, items.size() / 2 + overlap).forEach(members.get(0)::add);
        items.subList(items.size() / 2, items.size()).forEach(members.get(1)::add);
        return members;
    }

    /** Twice around the ring, beginning with the last member: so much arrives twice, or comes back. */
    private static void gossip(List<Sketch> members) {
        for (int turn = 0; turn < 2 * members.size(); turn++) {
            Sketch sender = members.get((turn + members.size() - 1) % members.size());
            members.get(turn % members.size()).merge(sender.filter(), sender.registers());
        }
    }

    private SketchSettings sizedFor(List<Bytes> items) {
        Shape shape = Transcript.begin(settings()).sketch("a").shapeFor(items.size(), RATE);
        Measurement.of("calls of shapeFor that returned null", shape == null ? 1 : 0)
                .demandNone();
        return settings().withShape(shape);
    }

    private SketchSettings settings() {
        return SketchSettings.defaults().withSalt(salt);
    }

    private static List<Bytes> items(String prefix, int count) {
        return Item.numbered(prefix, count).stream().map(Item::bytes).toList();
    }
}
