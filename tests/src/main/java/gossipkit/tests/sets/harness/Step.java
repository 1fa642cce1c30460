package gossipkit.tests.sets.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import gossipkit.tests.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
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
public record Step(Action action, String replica, String element, int box, boolean whole)
        implements Simplifiable<Step> {

    private static final List<String> TAME_REPLICAS = List.of("a", "b", "c");
    private static final List<String> TAME_ELEMENTS = List.of("milk", "bread", "salt");
    private static final int FEW = 3;
    private static final int LENGTH_MAX = 24;
    static final int BOXES = 5;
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
        /** The process ends, and a new one with the same id merges an earlier state of its own, the box, and its last state. */
        RESTART,
        /** The new one merges a state from later in the old one's life: its counts, or all its numbers, were at {@code box}. */
        RESTART_LATER,
        /** The new one is told only of its highest dot and of its own counts. */
        RESTART_BARELY,
        /** The replica puts its whole state into the box. */
        TELL,
        /** A state arrives in which {@code box} replicas have added the element, and have counted. */
        MANY_REPLICAS,
        /** A state arrives with every second dot of one replica, up to {@code box}. */
        ODD_DOTS,
        /** The same with the other dots. */
        EVEN_DOTS,
        /** The same with all dots but the first. */
        LATER_DOTS,
        /** As MERGE, and the model looks at once, also in a run in which it looks seldom: the next merge may hide it. */
        MERGE_AND_LOOK;

        boolean counts() {
            return this == INCREMENT || this == DECREMENT;
        }

        boolean edits() {
            return this == ADD || this == REMOVE;
        }

        boolean isLarge() {
            return this == MANY_REPLICAS || this == ODD_DOTS || this == EVEN_DOTS || this == LATER_DOTS;
        }
    }

    @Override
    public List<Step> simpler() {
        Step barely = new Step(Action.RESTART_BARELY, replica, element, box, whole);
        if (action == Action.RESTART_LATER) {
            return Stream.concat(Stream.of(barely, new Step(action, replica, element, box, false)), lower())
                    .toList();
        }
        return action == Action.RESTART ? List.of(barely) : action.isLarge() ? lower().toList() : List.of();
    }

    private Stream<Step> lower() {
        return Tame.below(box, 1).stream().map(number -> new Step(action, replica, element, number.intValue(), whole));
    }

    @Override
    public List<UnaryOperator<Step>> tamings() {
        List<UnaryOperator<Step>> tamings = new ArrayList<>(Tame.renamings(replica, TAME_REPLICAS, Step::withReplica));
        if (hasElement()) {
            tamings.addAll(Tame.renamings(element, TAME_ELEMENTS, Step::withElement));
        }
        return tamings;
    }

    private boolean hasElement() {
        return action.edits() || action == Action.MANY_REPLICAS;
    }

    private Step withReplica(UnaryOperator<String> names) {
        return new Step(action, names.apply(replica), element, box, whole);
    }

    private Step withElement(UnaryOperator<String> names) {
        return new Step(action, replica, names.apply(element), box, whole);
    }

    @Override
    public Optional<String> awkward() {
        if (box > FEW && (action.isLarge() || action == Action.RESTART_LATER)) {
            return Optional.of(
                    action == Action.MANY_REPLICAS ? "a state with " + box + " replicas" : "numbers up to " + box);
        }
        return Tame.unlessTame("replica", replica, TAME_REPLICAS)
                .or(() -> Tame.unlessTame("element", element, TAME_ELEMENTS).filter(any -> hasElement()));
    }

    /** As {@link Scripts#growing}. In the tame runs, three replicas make those calls and tell each other their whole states. */
    public static Arbitrary<List<Step>> withStates(Action... calls) {
        return growing(histories(Arbitraries.just(true), calls));
    }

    /** The same, but they tell each other what changed, and only now and then their whole states. */
    public static Arbitrary<List<Step>> withDeltas(Action... calls) {
        return growing(histories(Arbitraries.frequency(Tuple.of(3, false), Tuple.of(1, true)), calls));
    }

    /** All but the tame runs are the same for all checks. */
    private static Arbitrary<List<Step>> growing(Arbitrary<List<Step>> tame) {
        return Scripts.growing("sets", tame, AwkwardRuns::awkward, AwkwardRuns::large);
    }

    /** Only awkward runs. */
    public static Arbitrary<List<Step>> mixed() {
        return Scripts.of("sets mixed", AwkwardRuns::awkward);
    }

    /** Adds and removes at one replica, as {@link Scripts#growing}. */
    public static Arbitrary<List<Step>> growingEdits() {
        return Scripts.growing(
                "sets edits",
                edits("a"),
                draw -> edits(draw, AwkwardRuns.elements(draw), LENGTH_MAX / 2),
                draw -> edits(
                        draw,
                        IntStream.range(0, 1 << 3 * draw.number() + 1)
                                .mapToObj(number -> "e" + number)
                                .toList(),
                        draw.number() == Scripts.LARGE - 1 ? 2 * Awkward.MANY : Trial.LARGE));
    }

    private static List<Step> edits(Draw draw, List<String> elements, int length) {
        return draw.steps(
                length, () -> new Step(draw.oneIn(3) ? Action.REMOVE : Action.ADD, "a", draw.of(elements), 0, false));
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
        Arbitrary<Step> step = Combinators.combine(actions, Arbitraries.of(replicas), elements, box, whole)
                .as(Step::new);
        return Scripts.uniform(step, LENGTH_MAX);
    }
}
