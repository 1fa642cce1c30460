package gossipkit.tests.sketch.debrief;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Experiments;
import gossipkit.tests.Subject;
import gossipkit.tests.sketch.model.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The debrief of "sketch": compares error rates with their formulas, and shows how restarts repeat hash salts. */
public final class LabExperiments implements Experiments {

    private static final int ABSENT = 100_000;

    /** The number of items in one call, which keeps the call far below its step limit. */
    private static final int BATCH = 5_000;

    private static final int SALTS = 40;
    private static final int ITEM_COUNT = 1_000;
    private static final int MEMBERS = 200;
    private static final int ROUNDS = 6;

    @Override
    public List<Experiment> all() {
        return List.of(
                new Experiment("A filter that is too full", LabExperiments::falsePositives),
                new Experiment("The error of the estimate", LabExperiments::estimates),
                new Experiment("A restart before each digest", LabExperiments::restarts));
    }

    private static List<String> falsePositives() {
        Shape shape = SketchSettings.defaults().shape();
        List<Item> neverAdded = Item.numbered("other", ABSENT);
        List<String> lines = new ArrayList<>(List.of(
                "false positives among " + ABSENT + " other items, in a filter of " + shape,
                "the formula is (1 - e^(-kn/m))^k",
                "",
                "items  false positives  measured  formula"));
        for (int items : List.of(500, 1_000, 2_000, 5_000)) {
            Sketch sketch = sketchWith(SketchSettings.defaults(), Item.numbered("item", items));
            Filter filter = sketch.filter();
            int positives = ABSENT;
            // One call of lacking does the work of many calls of mightContain.
            for (int from = 0; from < ABSENT; from += BATCH) {
                positives -= sketch.lacking(filter, Item.setOf(neverAdded.subList(from, from + BATCH)))
                        .size();
            }
            double setShare = 1 - StrictMath.exp(-(double) shape.hashes() * items / shape.bits());
            double formula = StrictMath.pow(setShare, shape.hashes());
            lines.add(format(
                    "%-5d  %15d  %6.2f %%  %5.2f %%", items, positives, 100.0 * positives / ABSENT, 100 * formula));
        }
        return lines;
    }

    private static List<String> estimates() {
        List<Item> items = Item.numbered("item", ITEM_COUNT);
        List<String> lines = new ArrayList<>(List.of(
                "estimates of " + ITEM_COUNT + " items, with " + SALTS + " salts for each precision",
                "the error is the root of the mean square, and the formula is 1.04 / sqrt(r)",
                "",
                "registers  lowest  highest  measured  formula"));
        for (int precision : List.of(4, 6, 8)) {
            SketchSettings settings = SketchSettings.defaults().withPrecision(precision);
            List<Long> estimates = IntStream.range(0, SALTS)
                    .mapToObj(salt -> sketchWith(settings.withSalt(salt), items).estimate())
                    .sorted()
                    .toList();
            double meanSquare = estimates.stream()
                            .mapToDouble(estimate -> StrictMath.pow((double) estimate / ITEM_COUNT - 1, 2))
                            .sum()
                    / SALTS;
            int registers = 1 << precision;
            lines.add(format(
                    "%-9d  %6d  %7d  %6.1f %%  %5.1f %%",
                    registers,
                    estimates.get(0),
                    estimates.get(SALTS - 1),
                    100 * Math.sqrt(meanSquare),
                    104 / Math.sqrt(registers)));
        }
        return lines;
    }

    private static List<String> restarts() {
        Sketch peer = empty();
        List<Integer> running = new ArrayList<>();
        List<Integer> restarting = new ArrayList<>();
        for (int member = 0; member < MEMBERS; member++) {
            Set<Bytes> held = Item.setOf(Item.numbered("member" + member + "-", 20));
            Set<Bytes> missing = Set.of(Bytes.utf8("news" + member));
            Sketch sketch = empty();
            running.add(roundsHidden(() -> sketch.digest(held, 0.2), peer, missing));
            restarting.add(roundsHidden(() -> empty().digest(held, 0.2), peer, missing));
        }
        List<String> lines = new ArrayList<>(List.of(
                MEMBERS + " members lack one item each, and send digests at a rate of 0.2",
                "the table counts those that still lack it",
                "",
                "digests  one sketch  a new sketch each time"));
        for (int round = 1; round <= ROUNDS; round++) {
            lines.add(format("%-7d  %10d  %22d", round, stillLacking(round, running), stillLacking(round, restarting)));
        }
        return lines;
    }

    /** Counts the digests (Bloom filters of a member's items) in a row that falsely seem to hold the missing item. */
    private static int roundsHidden(Supplier<Filter> digests, Sketch peer, Set<Bytes> missing) {
        int rounds = 0;
        while (rounds < ROUNDS && peer.lacking(digests.get(), missing).isEmpty()) {
            rounds++;
        }
        return rounds;
    }

    private static long stillLacking(int round, List<Integer> roundsHidden) {
        return roundsHidden.stream().filter(rounds -> rounds >= round).count();
    }

    private static Sketch empty() {
        return sketchWith(SketchSettings.defaults(), List.of());
    }

    private static Sketch sketchWith(SketchSettings settings, List<Item> items) {
        Sketch sketch = Subject.make(Sketch.class, settings, Hasher.plain());
        items.forEach(item -> sketch.add(item.bytes()));
        return sketch;
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
