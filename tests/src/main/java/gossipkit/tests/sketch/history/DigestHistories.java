package gossipkit.tests.sketch.history;

import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;

/** Generates histories for {@code digest} (makes a Bloom filter of a set) and {@code lacking} (lists what it lacks). */
public final class DigestHistories {

    public static final int TRIES = 16;

    /** The number of histories in {@link #large}. */
    public static final int LARGE = 2;

    /**
     * The shape for three items at a rate of 0.1. With it and a small salt, a buggy sketch may return its own filter as
     * the digest.
     */
    private static final Shape SHAPE_FOR_THREE = new Shape(15, 3);

    private DigestHistories() {}

    /** Digests of sets that grow, shrink, change or stay, while the sketch is used for other things. */
    public static Arbitrary<List<Step>> digests() {
        return HistoryBuilder.all("digests", (script, draw) -> {
            SketchSettings next = script.nextSettings();
            SketchSettings settings = script.begin(
                    draw.number() % 4 == 3 ? next.withShape(SHAPE_FOR_THREE).withSalt(draw.number() / 4) : next);
            script.then(Step.add(script.plainItem()), Step.digest(script.some(3, script::plainItem), 0.1));
            script.then(Step.digest(script.similarPair(draw.number()), 0.001));
            // Receiving a peer's digest must not make the sketch reuse a salt (the number mixed into each hash).
            Step peerDigest = Step.lacking(settings, List.of(), List.of());
            Step own = Step.digest(List.of(), 0.1);
            script.then(peerDigest, own, peerDigest, own);
            script.fillTo(19, () -> {
                List<Item> items = script.some(draw.of(0, 1, 2, 3, 3, 8), () -> anyItem(script, draw, settings));
                double rate = draw.oneIn(3)
                        ? script.anyMagnitude(SizeHistories.LEAST_RATE, SizeHistories.MOST_RATE)
                        : draw.of(SizeHistories.RATES);
                script.then(Step.digest(items, rate));
                switch (draw.below(6)) {
                    case 0 -> script.then(Step.digest(items, rate));
                    case 1 -> script.then(Step.digest(items, draw.of(SizeHistories.RATES)));
                    case 2 -> script.then(Step.digest(script.some(items.size(), script::plainItem), rate));
                    case 3 -> script.then(Step.lackingOwn(with(items, script.plainItem(), script.knownItem())));
                    case 4 ->
                        script.then(
                                Step.lacking(settings.withSalt(settings.salt() + draw.between(-1, 2)), items, items));
                    default -> otherCall(script, draw, settings);
                }
            });
        });
    }

    /** Digests from other members, each of which shares something with the one before, or with the sketch. */
    public static Arbitrary<List<Step>> answers() {
        return HistoryBuilder.all("answers", (script, draw) -> {
            SketchSettings settings = script.begin(script.nextSettings());
            List<Item> pair = script.similarPair(draw.number());
            SketchSettings roomy = settings.withShape(new Shape(200, 5));
            script.then(Step.lacking(roomy, pair.subList(0, 1), pair), Step.lacking(roomy, List.of(), pair));
            Item own = script.plainItem();
            script.then(Step.add(own), Step.lacking(settings, List.of(own), List.of(own, script.plainItem())));
            script.then(Step.lacking(roomy, pair, List.of(own)));
            List<SketchSettings> usedSettings = new ArrayList<>(List.of(settings));
            script.fillTo(16, () -> {
                SketchSettings last = usedSettings.get(usedSettings.size() - 1);
                SketchSettings kind = draw.of(List.of(
                        settings,
                        last,
                        last.withSalt(script.anySalt()),
                        last.withShape(script.anyShape()),
                        last.withShape(
                                new Shape(last.shape().bits(), script.anyShape().hashes()))));
                usedSettings.add(kind);
                List<Item> held = script.some(draw.of(0, 1, 1, 3, 3, 9), () -> anyItem(script, draw, kind));
                List<Item> asked = new ArrayList<>(script.some(draw.of(0, 1, 4, 4), () -> anyItem(script, draw, kind)));
                held.stream()
                        .limit(draw.below(3))
                        .forEach(item -> asked.addAll(List.of(item, script.nearMiss(item, kind))));
                script.then(Step.lacking(kind, held, asked));
                if (draw.oneIn(3)) {
                    script.then(Step.lacking(kind, held, with(held, script.knownItem(), script.plainItem())));
                } else if (draw.oneIn(2)) {
                    otherCall(script, draw, settings);
                }
            });
        });
    }

    /**
     * A digest of more than 2^16 bits; an answer to one of 2^20 bits; and an answer of more than 10,000 items. The last
     * two are separate calls, since correct code may copy the digest's bytes for each position.
     */
    public static Arbitrary<List<Step>> large() {
        return HistoryBuilder.all("large digest", (script, draw) -> {
            if (draw.number() == 0) {
                script.then(Step.digestOfMany(1_600, SizeHistories.LEAST_RATE));
            } else {
                SketchSettings kind =
                        Step.SMALL.withShape(new Shape(1 << 20, 3)).withSalt(script.anyLong());
                script.then(Step.lackingOfMany(kind, Awkward.SIZES.get(0)));
                script.then(Step.lackingOfMany(kind.withShape(new Shape(2_000, 2)), 10_500));
            }
            // Pads the history to over a dozen steps, so that it is played only once.
            script.fillTo(13, () -> script.then(Step.add(script.plainItem())));
        });
    }

    private static Item anyItem(HistoryBuilder script, Draw draw, SketchSettings kind) {
        return switch (draw.below(7)) {
            case 0, 1, 2 -> script.plainItem();
            case 3, 4 -> script.knownItem();
            case 5 -> script.awkward(kind.shape());
            default -> script.collidingWith(script.knownItem());
        };
    }

    /** Only every second history calls methods of tasks 4 and 5, because an unwritten method ends a history. */
    private static void otherCall(HistoryBuilder script, Draw draw, SketchSettings settings) {
        Item item = script.plainItem();
        if (draw.number() % 2 == 0) {
            script.then(Step.add(item), Step.ask(item), Step.ask(script.knownItem()));
        } else {
            script.then(Step.estimate(), Step.merge(settings, List.of(item)));
        }
    }

    private static List<Item> with(List<Item> items, Item... more) {
        List<Item> all = new ArrayList<>(items);
        all.addAll(List.of(more));
        return all;
    }
}
