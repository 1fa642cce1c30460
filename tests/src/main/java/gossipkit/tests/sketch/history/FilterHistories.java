package gossipkit.tests.sketch.history;

import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Step;
import java.util.List;
import net.jqwik.api.Arbitrary;

/** Generates the "sketch" histories that test the Bloom filter: {@code add} and {@code mightContain}. */
public final class FilterHistories {

    /** How many histories {@link #ordinary} needs to go through all its settings and items. */
    public static final int ORDINARY = 38;

    /** The number of histories in {@link #large}. */
    public static final int LARGE = 4;

    private static final List<Shape> LARGE_SHAPES =
            List.of(new Shape(12_007, 3), new Shape(70_001, 32), new Shape(1 << 20, 32), new Shape((1 << 20) - 3, 9));

    /** Shapes with at least as many hashes as bits. An item's positions can still repeat before they cover all bits. */
    private static final List<Shape> MANY_HASHES =
            List.of(new Shape(4, 4), new Shape(6, 7), new Shape(16, 32), new Shape(32, 32));

    private FilterHistories() {}

    /** Small filters, some of which fill up. */
    public static Arbitrary<List<Step>> ordinary() {
        return HistoryBuilder.all("filter", (script, draw) -> {
            SketchSettings next = script.nextSettings();
            if (draw.number() >= ORDINARY - MANY_HASHES.size()) {
                withManyHashes(script, draw, next.withShape(MANY_HASHES.get(draw.number() % MANY_HASHES.size())));
                return;
            }
            boolean similar = draw.number() >= ORDINARY - MANY_HASHES.size() - HistoryBuilder.SIMILAR_PAIRS;
            // In a full filter, two items that are taken for one would go unnoticed.
            Shape roomy = new Shape(500 + draw.number(), next.shape().hashes());
            SketchSettings settings = script.begin(similar ? next.withShape(roomy) : next);
            if (similar) {
                List<Item> pair = script.similarPair(draw.number());
                script.then(Step.add(pair.get(0)), Step.ask(pair.get(1)), Step.add(pair.get(1)), Step.ask(pair.get(1)));
            }
            script.fillTo(15, () -> addRandomSteps(script, draw, settings));
        });
    }

    /** One long history, and filters of up to 2^20 bits. */
    public static Arbitrary<List<Step>> large() {
        return HistoryBuilder.all("large filter", (script, draw) -> {
            Shape shape = LARGE_SHAPES.get(draw.number() % LARGE);
            SketchSettings settings = script.begin(Step.SMALL.withShape(shape).withSalt(script.anySalt()));
            if (draw.number() == 0) {
                List<Item> items = Item.numbered("item", Awkward.SIZES.get(Awkward.SIZES.size() - 1));
                items.forEach(item -> script.then(Step.add(item)));
                script.then(Step.ask(items.get(0)), Step.ask(items.get(items.size() - 1)));
            }
            Item last = Item.chosen("last", shape.bits() - 1, shape.bits() - 2);
            script.then(Step.ask(last), Step.add(last), Step.ask(last));
            script.fillTo(script.steps().size() + 5, () -> addRandomSteps(script, draw, settings));
        });
    }

    private static void withManyHashes(HistoryBuilder script, Draw draw, SketchSettings settings) {
        script.begin(settings);
        Item even = Item.chosen("even", 0, 1);
        Item odd = Item.chosen("odd", 1, 1);
        script.then(Step.add(even), Step.ask(odd));
        script.fillTo(8, () -> addRandomSteps(script, draw, settings));
    }

    private static void addRandomSteps(HistoryBuilder script, Draw draw, SketchSettings settings) {
        Item item = switch (draw.below(6)) {
            case 0, 1 -> script.plainItem();
            case 2, 3 -> script.awkward(settings.shape());
            case 4 -> script.collidingWith(script.knownItem());
            default -> script.knownItem();
        };
        switch (draw.below(5)) {
            case 0 -> script.then(Step.add(item));
            case 1 -> script.then(Step.ask(item));
            case 2 -> script.then(Step.ask(item), Step.add(item), Step.ask(item));
            case 3 -> script.then(Step.add(item), Step.ask(script.nearMiss(item, settings)));
            default -> {
                Item neighbour = script.nearMiss(item, settings);
                script.then(Step.ask(neighbour), Step.add(item), Step.add(neighbour), Step.ask(neighbour));
            }
        }
    }
}
