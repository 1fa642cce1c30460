package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Simplifiable;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One step of a history. It makes sense after any others. The factories say what the components mean for each action.
 *
 * @param settings those of the sketch, or of what it is given
 * @param asked the items that {@code lacking} is asked about
 */
public record Step(Action action, SketchSettings settings, List<Item> items, List<Item> asked, long number, double rate)
        implements Simplifiable<Step> {

    /** The settings of the examples in the instructions, and of a history that does not begin with others. */
    public static final SketchSettings SMALL = new SketchSettings(new Shape(20, 3), 0, 4);

    /** What a step does, and the task that writes the method which it calls. */
    public enum Action {
        BEGIN(Task.FILTER),
        ADD(Task.FILTER),
        ASK(Task.FILTER),
        SIZE(Task.SIZE),
        MERGE_ITEMS(Task.MERGE),
        MERGE_NOISE(Task.MERGE),
        MERGE_BITS(Task.MERGE),
        MERGE_LOAD(Task.MERGE),
        MERGE_EQUAL(Task.MERGE),
        MERGE_BELOW_BORDER(Task.MERGE),
        MERGE_ABOVE_BORDER(Task.MERGE),
        ESTIMATE(Task.ESTIMATE),
        DIGEST(Task.DIGEST),
        LACKING(Task.DIGEST),
        LACKING_OWN(Task.DIGEST);

        private final Task task;

        Action(Task task) {
            this.task = task;
        }
    }

    /** As the first step, it gives the settings of the sketch. */
    public static Step begin(SketchSettings settings) {
        return of(Action.BEGIN, settings, 0, 0);
    }

    /** Calls {@code add}. */
    public static Step add(Item item) {
        return new Step(Action.ADD, SMALL, List.of(item), List.of(), 0, 0);
    }

    /** Calls {@code mightContain}. */
    public static Step ask(Item item) {
        return new Step(Action.ASK, SMALL, List.of(item), List.of(), 0, 0);
    }

    /** Calls {@code shapeFor}. */
    public static Step size(long items, double rate) {
        return of(Action.SIZE, SMALL, items, rate);
    }

    /** Merges a sketch with those settings and items. */
    public static Step merge(SketchSettings settings, List<Item> items) {
        return new Step(Action.MERGE_ITEMS, settings, items, List.of(), 0, 0);
    }

    /** Merges a sketch in which that share of the bits is set, and that share of the registers holds a rank up to 24. */
    public static Step mergeNoise(SketchSettings settings, long seed, double share) {
        return of(Action.MERGE_NOISE, settings, seed, share);
    }

    /** Merges a filter in which that share of the bits is set, and empty registers. */
    public static Step mergeBits(SketchSettings settings, long seed, double share) {
        return of(Action.MERGE_BITS, settings, seed, share);
    }

    /** Merges an empty filter, and registers that look as if each had been given about so many items. */
    public static Step mergeLoad(SketchSettings settings, long seed, double itemsPerRegister) {
        return of(Action.MERGE_LOAD, settings, seed, itemsPerRegister);
    }

    /** Merges an empty filter, and registers that all hold that rank. */
    public static Step mergeEqual(SketchSettings settings, int rank) {
        return of(Action.MERGE_EQUAL, settings, rank, 0);
    }

    /** Merges an empty filter, and registers whose raw estimate is next to 2.5 r. So many of them hold 0. */
    public static Step mergeBorder(SketchSettings settings, int zeros, boolean above) {
        return of(above ? Action.MERGE_ABOVE_BORDER : Action.MERGE_BELOW_BORDER, settings, zeros, 0);
    }

    /** Calls {@code estimate}. */
    public static Step estimate() {
        return of(Action.ESTIMATE, SMALL, 0, 0);
    }

    /** Calls {@code digest}. */
    public static Step digest(List<Item> items, double rate) {
        return new Step(Action.DIGEST, SMALL, items, List.of(), 0, rate);
    }

    /** Calls {@code digest} for so many numbered items. */
    public static Step digestOfMany(int count, double rate) {
        return of(Action.DIGEST, SMALL, count, rate);
    }

    /** Calls {@code lacking} for so many numbered items, with a digest of that shape and salt that holds a few of them. */
    public static Step lackingOfMany(SketchSettings settings, int count) {
        return of(Action.LACKING, settings, count, 0);
    }

    /** Calls {@code lacking} with a digest that has the shape and salt of those settings, and holds those items. */
    public static Step lacking(SketchSettings settings, List<Item> held, List<Item> asked) {
        return new Step(Action.LACKING, settings, held, asked, 0, 0);
    }

    /** Calls {@code lacking} with the last digest that the sketch made, if it made one. */
    public static Step lackingOwn(List<Item> asked) {
        return new Step(Action.LACKING_OWN, SMALL, List.of(), asked, 0, 0);
    }

    private static Step of(Action action, SketchSettings settings, long number, double rate) {
        return new Step(action, settings, List.of(), List.of(), number, rate);
    }

    @Override
    public List<Step> simpler() {
        return new TamerSteps(this).simpler();
    }

    @Override
    public List<UnaryOperator<Step>> tamings() {
        return new TamerSteps(this).tamings();
    }

    @Override
    public Optional<String> awkward() {
        return new TamerSteps(this).awkward();
    }

    /** Stands for {@code simpler()} in a check of release 1.1.0: a step with half as many numbered items. */
    @Deprecated(since = "1.2.0")
    public Step halved() {
        return task() == Task.DIGEST ? new Step(action, settings, items, asked, number / 2, rate) : this;
    }

    Task task() {
        return action.task;
    }

    Bytes item() {
        return items.get(0).bytes();
    }
}
