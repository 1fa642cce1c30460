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

/** Histories of {@code digest} and {@code lacking}. */
public final class DigestHistories {

    /** How many histories a check of {@link #digests} or {@link #answers} should take. */
    public static final int TRIES = 16;

    /** How many {@link #large} has. */
    public static final int LARGE = 2;

    /**
     * The shape for three items at a rate of 0.1. A sketch with this shape and a small salt may take its own filter for
     * the digest.
     */
    private static final Shape OF_THREE = new Shape(15, 3);

    private DigestHistories() {}

    /** Digests of sets that grow, shrink, change or stay, while the sketch is used for other things. */
    public static Arbitrary<List<Step>> digests() {
        return Script.all("digests", script -> {
            Draw draw = script.draw();
            Choices choices = script.choices();
            SketchSettings drawn = choices.settings();
            SketchSettings settings = script.begin(
                    script.number() % 4 == 3 ? drawn.withShape(OF_THREE).withSalt(script.number() / 4) : drawn);
            script.then(Step.add(choices.plain()), Step.digest(choices.some(3, choices::plain), 0.1));
            script.then(Step.digest(choices.oddPair(script.number()), 0.001));
            // What a peer has shown before must not lead back to an earlier salt.
            Step shown = Step.lacking(settings, List.of(), List.of());
            Step own = Step.digest(List.of(), 0.1);
            script.then(shown, own, shown, own);
            script.fillTo(19, () -> {
                List<Item> items = choices.some(draw.of(0, 1, 2, 3, 3, 8), () -> anyItem(script, settings));
                double rate = draw.oneIn(3)
                        ? choices.anyMagnitude(SizeHistories.LEAST_RATE, SizeHistories.MOST_RATE)
                        : draw.of(SizeHistories.RATES);
                script.then(Step.digest(items, rate));
                switch (draw.below(6)) {
                    case 0 -> script.then(Step.digest(items, rate));
                    case 1 -> script.then(Step.digest(items, draw.of(SizeHistories.RATES)));
                    case 2 -> script.then(Step.digest(choices.some(items.size(), choices::plain), rate));
                    case 3 -> script.then(Step.lackingOwn(with(items, choices.plain(), choices.known())));
                    case 4 ->
                        script.then(
                                Step.lacking(settings.withSalt(settings.salt() + draw.between(-1, 2)), items, items));
                    default -> otherCall(script, settings);
                }
            });
        });
    }

    /** Digests from other members, each of which shares something with the one before, or with the sketch. */
    public static Arbitrary<List<Step>> answers() {
        return Script.all("answers", script -> {
            Draw draw = script.draw();
            Choices choices = script.choices();
            SketchSettings settings = script.begin(choices.settings());
            List<Item> pair = choices.oddPair(script.number());
            SketchSettings roomy = settings.withShape(new Shape(200, 5));
            script.then(Step.lacking(roomy, pair.subList(0, 1), pair), Step.lacking(roomy, List.of(), pair));
            Item own = choices.plain();
            script.then(Step.add(own), Step.lacking(settings, List.of(own), List.of(own, choices.plain())));
            script.then(Step.lacking(roomy, pair, List.of(own)));
            List<SketchSettings> kinds = new ArrayList<>(List.of(settings));
            script.fillTo(16, () -> {
                SketchSettings last = kinds.get(kinds.size() - 1);
                SketchSettings kind = draw.of(List.of(
                        settings,
                        last,
                        last.withSalt(choices.anySalt()),
                        last.withShape(choices.anyShape()),
                        last.withShape(new Shape(
                                last.shape().bits(), choices.anyShape().hashes()))));
                kinds.add(kind);
                List<Item> held = choices.some(draw.of(0, 1, 1, 3, 3, 9), () -> anyItem(script, kind));
                List<Item> asked = new ArrayList<>(choices.some(draw.of(0, 1, 4, 4), () -> anyItem(script, kind)));
                held.stream()
                        .limit(draw.below(3))
                        .forEach(item -> asked.addAll(List.of(item, choices.nearMiss(item, kind))));
                script.then(Step.lacking(kind, held, asked));
                if (draw.oneIn(3)) {
                    script.then(Step.lacking(kind, held, with(held, choices.known(), choices.plain())));
                } else if (draw.oneIn(2)) {
                    otherCall(script, settings);
                }
            });
        });
    }

    /**
     * A digest of more than 2^16 bits; an answer to one of 2^20 bits; and an answer of more than 10,000 items. The last
     * two are separate calls, since a correct class may copy the digest's bytes for each position.
     */
    public static Arbitrary<List<Step>> large() {
        return Script.all("large digest", script -> {
            if (script.number() == 0) {
                script.then(Step.digestOfMany(1_600, SizeHistories.LEAST_RATE));
            } else {
                SketchSettings kind = Step.SMALL
                        .withShape(new Shape(1 << 20, 3))
                        .withSalt(script.choices().anyLong());
                script.then(Step.lackingOfMany(kind, Awkward.SIZES.get(0)));
                script.then(Step.lackingOfMany(kind.withShape(new Shape(2_000, 2)), 10_500));
            }
            // More than a dozen steps are played only once.
            script.fillTo(13, () -> script.then(Step.add(script.choices().plain())));
        });
    }

    private static Item anyItem(Script script, SketchSettings kind) {
        Choices choices = script.choices();
        return switch (script.draw().below(7)) {
            case 0, 1, 2 -> choices.plain();
            case 3, 4 -> choices.known();
            case 5 -> choices.awkward(kind.shape());
            default -> choices.twinOf(choices.known());
        };
    }

    /** Only every other history needs the tasks 4 and 5: one that meets an unwritten method ends there. */
    private static void otherCall(Script script, SketchSettings settings) {
        Item item = script.choices().plain();
        if (script.number() % 2 == 0) {
            script.then(
                    Step.add(item), Step.ask(item), Step.ask(script.choices().known()));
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
