package gossipkit.tests.sets.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The replicas and first steps of a generated "sets" history, which reach a state that random steps seldom do. */
record OpeningSteps(List<String> replicas, List<Step> steps) {

    /** Pairs of replica names, in which the second is the part of the first before a separator. */
    private static final List<List<String>> PREFIXES =
            List.of(List.of("A:1", "A"), List.of("h-1", "h"), List.of("b@c/d", "b"), List.of("x y", "x"));

    private static final int KINDS = 10;

    /** Consecutive histories cycle through all kinds of opening. Half of the kinds have no first steps. */
    static OpeningSteps of(Draw draw, String element) {
        List<String> names = draw.names(draw.of(2, 2, 3, 4));
        int turn = draw.number() / KINDS;
        return switch (draw.number() % KINDS) {
            case 1 -> backlog(draw, Awkward.RUNNING_TOGETHER, element, turn % 2 == 0);
            case 3 -> backlog(draw, PREFIXES.get(turn % PREFIXES.size()), element, false);
            case 5 -> lostRemovals(names, element, turn % 2 == 0 ? Action.REMOVE : Action.ADD);
            case 7 -> new OpeningSteps(names, ConcurrentEdits.ofTurn(turn, names, element));
            case 9 -> lateOwnAdd(names, element);
            default -> new OpeningSteps(names, List.of());
        };
    }

    /** Many deltas arrive backwards or in any order, so that one closes many gaps. The receiver adds in between. */
    private static OpeningSteps backlog(Draw draw, List<String> names, String element, boolean backwards) {
        int adds = Awkward.RUNNING_TOGETHER_LEAD;
        List<Step> steps = new ArrayList<>();
        IntStream.range(0, adds).forEach(box -> steps.add(delta(Action.ADD, names.get(0), element + box % 3, box)));
        List<Integer> order = draw.shuffled(adds);
        if (backwards) {
            order.sort(Comparator.reverseOrder());
        }
        order.forEach(box -> steps.add(delta(Action.MERGE, names.get(1), "", box)));
        steps.add(adds + 2, delta(Action.ADD, names.get(1), element, adds));
        return new OpeningSteps(names, steps);
    }

    /** The receiver misses the removals, so it holds three adds of one element. One call then replaces them all. */
    private static OpeningSteps lostRemovals(List<String> names, String element, Action lastCall) {
        List<Step> steps = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            steps.add(delta(Action.ADD, names.get(0), element, 0));
            steps.add(delta(Action.MERGE, names.get(1), "", 0));
            steps.add(delta(Action.REMOVE, names.get(0), element, 1));
        }
        steps.add(delta(lastCall, names.get(1), element, 0));
        return new OpeningSteps(names, steps);
    }

    /** A restarted replica learns of one of its own earlier adds only after it has learnt of a later one. */
    private static OpeningSteps lateOwnAdd(List<String> names, String element) {
        return new OpeningSteps(
                names,
                List.of(
                        delta(Action.ADD, names.get(0), element, 0),
                        delta(Action.ADD, names.get(0), element + "2", 1),
                        delta(Action.RESTART_BARELY, names.get(0), "", 1),
                        delta(Action.MERGE, names.get(0), "", 0)));
    }

    private static Step delta(Action action, String replica, String element, int box) {
        return new Step(action, replica, element, box, false);
    }
}
