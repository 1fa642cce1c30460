package gossipkit.tests.sketch.history;

import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitrary;

/** Generates the "sketch" histories for {@code merge}. Added items are ordinary, to avoid rare bugs in add. */
public final class MergeHistories {

    public static final int TRIES = 21;

    public static final int MISFIT_TRIES = 3;

    /** The number of histories in {@link #large}. */
    public static final int LARGE = 3;

    /** Incompatible settings that look equal if compared by byte size, product or hash code, as an int or a double. */
    private static final List<UnaryOperator<SketchSettings>> MISFITS = List.of(
            own -> own.withSalt(own.salt() + 1),
            own -> own.withPrecision(own.precision() + 1),
            own -> own.withPrecision(own.precision() == 4 ? 6 : own.precision() - 1),
            own -> reshaped(own, 1, 0),
            own -> reshaped(own, -1, 0),
            own -> reshaped(own, 8, 0),
            own -> reshaped(own, -8, 0),
            own -> reshaped(own, own.shape().bits(), 0),
            own -> reshaped(own, own.shape().bits(), -own.shape().hashes() / 2),
            own -> reshaped(own, 0, 1),
            own -> reshaped(own, 0, -1),
            own -> reshaped(own, 1, -1),
            own -> reshaped(own, 1, -31),
            own -> own.withSalt(own.salt() - 1),
            own -> own.withSalt(own.salt() + (1L << 32)),
            own -> own.withSalt(own.salt() ^ (1L << 32 | 1)),
            own -> own.withSalt(own.salt() ^ Long.MIN_VALUE),
            own -> own.withSalt(-own.salt()),
            own -> own.withSalt(0),
            own -> reshaped(own, 1, 0).withSalt(own.salt() + 1),
            own -> reshaped(own, 8, 1).withSalt(own.salt() + 1).withPrecision(own.precision() + 1),
            own -> SketchSettings.defaults());

    private static final List<SketchSettings> RECEIVER_SETTINGS = List.of(
            Step.SMALL,
            new SketchSettings(new Shape(128, 4), (1L << 53) + 4, 5),
            new SketchSettings(new Shape(1001, 32), -1000, 6));

    private MergeHistories() {}

    /** Merges of sketches that share items with this one, among other calls. */
    public static Arbitrary<List<Step>> ordinary() {
        return HistoryBuilder.all("merge", (script, draw) -> {
            SketchSettings settings = script.begin(script.nextSettings());
            script.fillTo(14, () -> {
                Item item = script.plainItem();
                List<Item> items =
                        script.some(draw.between(1, 6), () -> draw.oneIn(2) ? script.knownItem() : script.plainItem());
                Step merge = Step.merge(settings, items);
                switch (draw.below(7)) {
                    case 0 -> script.then(Step.add(item), Step.merge(settings, List.of(item)));
                    case 1 -> script.then(Step.add(item), merge, Step.ask(item));
                    case 2 -> script.then(Step.ask(items.get(0)), merge, Step.ask(items.get(0)));
                    case 3 -> script.then(merge, Step.add(item), Step.ask(script.plainItem()));
                    case 4 -> script.then(Step.merge(misfit(draw, settings), items), Step.ask(items.get(0)));
                    case 5 -> script.then(Step.merge(settings, List.of()));
                    default -> script.then(draw.of(script.steps()), merge, merge);
                }
            });
        });
    }

    /** Merges of random bits and ranks. Some change only the filter, or only the registers. */
    public static Arbitrary<List<Step>> noise() {
        return HistoryBuilder.all("noise", (script, draw) -> {
            SketchSettings settings = script.begin(script.nextSettings());
            Step bits = Step.mergeBits(settings, script.anyLong(), 0.1);
            script.then(
                    draw.oneIn(2) ? Step.add(script.plainItem()) : Step.mergeBits(settings, script.anyLong(), 0.1),
                    bits);
            script.then(
                    draw.oneIn(2)
                            ? Step.mergeLoad(settings, script.anyLong(), 3)
                            : Step.mergeEqual(settings, draw.of(1, 12, 24)));
            for (double share : List.of(0.1, 0.5, 0.5, 1.0, 1.0)) {
                script.then(Step.mergeNoise(settings, script.anyLong(), share));
            }
        });
    }

    /** Merges with each kind of incompatible settings, into a new and a used sketch. A compatible merge follows. */
    public static Arbitrary<List<Step>> misfits() {
        return HistoryBuilder.all("misfits", (script, draw) -> {
            SketchSettings settings = script.begin(RECEIVER_SETTINGS.get(draw.number() % MISFIT_TRIES));
            for (int round = 0; round < 2; round++) {
                for (UnaryOperator<SketchSettings> misfit : MISFITS) {
                    int items = (draw.number() + round) % MISFIT_TRIES == 2 ? 0 : 3;
                    SketchSettings other = misfit.apply(settings);
                    if (!other.equals(settings)) {
                        script.then(Step.merge(other, script.some(items, script::plainItem)));
                    }
                }
                script.then(Step.add(script.plainItem()), Step.merge(settings, List.of(script.plainItem())));
            }
        });
    }

    /** Many merges, many registers, and many bits. */
    public static Arbitrary<List<Step>> large() {
        return HistoryBuilder.all("large merge", (script, draw) -> {
            if (draw.number() == 0) {
                SketchSettings settings = script.begin(new SketchSettings(new Shape(2000, 2), 7, 9));
                script.fillTo(Awkward.MANY, () -> script.then(Step.merge(settings, List.of(script.plainItem()))));
            } else {
                SketchSettings settings = script.begin(
                        draw.number() == 1
                                ? Step.SMALL.withPrecision(16)
                                : Step.SMALL.withShape(new Shape(270_001, 3)));
                script.then(
                        Step.add(script.plainItem()),
                        Step.mergeNoise(settings, script.anyLong(), 0.5),
                        Step.merge(settings, script.some(20, script::plainItem)));
            }
        });
    }

    /** Returns settings that differ a little from the sketch's own, or now and then not at all. */
    static SketchSettings misfit(Draw draw, SketchSettings own) {
        return draw.of(MISFITS).apply(own);
    }

    private static SketchSettings reshaped(SketchSettings own, int moreBits, int moreHashes) {
        int hashes = Math.max(1, Math.min(32, own.shape().hashes() + moreHashes));
        return own.withShape(new Shape(Math.max(2, own.shape().bits() + moreBits), hashes));
    }
}
