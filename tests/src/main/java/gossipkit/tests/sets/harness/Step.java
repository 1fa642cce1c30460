package gossipkit.tests.sets.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/**
 * A generated step of a {@link History}. What replicas hand out lies in boxes, and each box keeps what came last: so a
 * state may arrive at once, late, twice, or never, and a step that does not matter can be left out without a trace.
 *
 * @param action what happens
 * @param replica where
 * @param element what is added or removed, if anything is
 * @param box from which something is merged, and in which lies afterwards what the replica hands out
 * @param whole whether that is its whole state, and not only what a call returned
 */
public record Step(Action action, String replica, String element, int box, boolean whole) {

    private static final int LENGTH_MAX = 50;
    private static final int BOXES = 5;
    private static final int CALLS = 4;
    private static final int MERGES = 6;

    /** What can happen. */
    public enum Action {
        /** An element is added. */
        ADD,
        /** An element is removed, if it is there. */
        REMOVE,
        /** The replica counts up. */
        INCREMENT,
        /** The replica counts down. */
        DECREMENT,
        /** Something arrives that a replica has handed out. */
        MERGE,
        /** The process ends, and a new one with the same id merges what is in the box, and then its last state. */
        RESTART
    }

    /** Runs of three replicas that tell each other their whole states. */
    public static Arbitrary<List<Step>> withStates(Action... calls) {
        return growing(histories(Arbitraries.just(true), calls), true, calls);
    }

    /** Runs of three replicas that tell each other what changed, and now and then their whole states. */
    public static Arbitrary<List<Step>> withDeltas(Action... calls) {
        return growing(histories(Arbitraries.frequency(Tuple.of(3, false), Tuple.of(1, true)), calls), false, calls);
    }

    /** @param states whether only whole states are told */
    private static Arbitrary<List<Step>> growing(Arbitrary<List<Step>> tame, boolean states, Action... calls) {
        List<Action> actions = new ArrayList<>(List.of(calls));
        actions.addAll(List.of(calls));
        actions.addAll(Collections.nCopies(2 * calls.length, Action.MERGE));
        actions.add(Action.RESTART);
        return Scripts.growing(
                "sets " + states + actions,
                tame,
                draw -> any(draw, draw.names(3), elements(draw), actions, states),
                draw -> large(draw, actions, states));
    }

    private static List<String> elements(Draw draw) {
        return Stream.concat(draw.names(draw.of(1, 2, 3, 3)).stream(), Stream.of(""))
                .toList();
    }

    private static List<Step> any(
            Draw draw, List<String> replicas, List<String> elements, List<Action> actions, boolean states) {
        List<Action> mix = draw.mix(actions);
        return draw.steps(
                LENGTH_MAX / 2,
                () -> new Step(
                        draw.of(mix),
                        draw.of(replicas),
                        draw.of(elements),
                        draw.below(BOXES),
                        states || draw.oneIn(4)));
    }

    /** Many elements, many replicas with one element, or one element many times. It all reaches b in random order. */
    private static List<Step> large(Draw draw, List<Action> actions, boolean states) {
        int size = Awkward.SIZES.get(draw.number() == 0 ? 2 : 1);
        List<Step> steps = new ArrayList<>();
        for (int box = 0; box < size; box++) {
            String replica = draw.number() == 1 ? "r" + box : "a";
            steps.add(new Step(actions.get(0), replica, draw.number() == 0 ? "e" + box : "e0", box, states));
        }
        draw.shuffled(size).forEach(box -> steps.add(new Step(Action.MERGE, "b", "e0", box, false)));
        steps.add(new Step(actions.get(1), "b", "e0", 0, states));
        steps.addAll(any(draw, List.of("a", "b", "c"), List.of("e0", "e" + (size - 1)), actions, states));
        return steps;
    }

    /** Adds and removes at one replica, as {@link Scripts#growing}. */
    public static Arbitrary<List<Step>> growingEdits() {
        List<Action> edits = List.of(Action.ADD, Action.REMOVE);
        return Scripts.growing(
                "sets edits",
                edits("a"),
                draw -> any(draw, List.of("a"), elements(draw), edits, false),
                draw -> draw.steps(
                        Awkward.SIZES.get(draw.number() + 1) * 2,
                        () -> new Step(
                                draw.oneIn(5) ? Action.REMOVE : Action.ADD,
                                "a",
                                "e" + draw.below(4 * Awkward.MANY),
                                0,
                                false)));
    }

    private static Arbitrary<List<Step>> histories(Arbitrary<Boolean> whole, Action... calls) {
        Arbitrary<Action> actions = Arbitraries.frequencyOf(
                Tuple.of(CALLS, Arbitraries.of(calls)), Tuple.of(MERGES, Arbitraries.just(Action.MERGE)));
        return list(actions, List.of("a", "b", "c"), BOXES, whole);
    }

    /** Adds and removes at those replicas, and nothing else. */
    public static Arbitrary<List<Step>> edits(String... replicas) {
        Arbitrary<Action> actions = Arbitraries.of(Action.ADD, Action.REMOVE);
        return list(actions, List.of(replicas), 1, Arbitraries.just(false));
    }

    private static Arbitrary<List<Step>> list(
            Arbitrary<Action> actions, List<String> replicas, int boxes, Arbitrary<Boolean> whole) {
        Arbitrary<Integer> box = Arbitraries.integers().between(0, boxes - 1);
        Arbitrary<String> elements = Arbitraries.of("milk", "bread");
        return Combinators.combine(actions, Arbitraries.of(replicas), elements, box, whole)
                .as(Step::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(LENGTH_MAX)
                .withSizeDistribution(RandomDistribution.uniform());
    }
}
