package gossipkit.tests.sets.harness;

import gossipkit.tests.Draw;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.ArrayList;
import java.util.List;

/**
 * A step sequence for "sets" histories: two replicas each add an element, exchange states, make one more call, and
 * exchange states again. Random steps are seldom so symmetric, and some merge bugs show only then.
 *
 * @param late whether the first states arrive only after those calls
 */
record ConcurrentEdits(Side one, Side other, boolean late) {

    private static final List<Action> CALLS =
            List.of(Action.REMOVE, Action.REMOVE, Action.REMOVE, Action.ADD, Action.INCREMENT, Action.DECREMENT);

    /** A replica, the element that it adds, and its next call, which is about that element if it takes one. */
    record Side(String replica, String element, Action call) {}

    static ConcurrentEdits any(Draw draw, List<String> replicas, List<String> elements) {
        List<Integer> order = draw.shuffled(replicas.size());
        int first = draw.below(elements.size());
        return new ConcurrentEdits(
                new Side(replicas.get(order.get(0)), elements.get(first), draw.of(CALLS)),
                new Side(
                        replicas.get(order.get(1)),
                        elements.get((first + draw.below(2)) % elements.size()),
                        draw.of(CALLS)),
                draw.oneIn(2));
    }

    /**
     * Returns such a sequence for each pair of calls. Four consecutive values of {@code turn} cover all cases: one
     * element or two, and states that arrive in time or late.
     */
    static List<Step> ofTurn(int turn, List<String> replicas, String element) {
        String second = turn % 2 == 0 ? element : element + "2";
        return List.of(
                        List.of(Action.REMOVE, Action.REMOVE),
                        List.of(Action.REMOVE, Action.ADD),
                        List.of(Action.ADD, Action.ADD))
                .stream()
                .map(calls -> new ConcurrentEdits(
                        new Side(replicas.get(0), element, calls.get(0)),
                        new Side(replicas.get(1), second, calls.get(1)),
                        turn / 2 % 2 == 0))
                .flatMap(edits -> edits.steps().stream())
                .toList();
    }

    List<Step> steps() {
        List<Step> steps = new ArrayList<>(both(Action.ADD, Action.ADD));
        List<Step> calls = both(one.call(), other.call());
        steps.addAll(both(Action.TELL, Action.TELL));
        steps.addAll(late ? calls : arrival(Action.MERGE));
        steps.addAll(late ? arrival(Action.MERGE) : calls);
        steps.addAll(both(Action.TELL, Action.TELL));
        steps.addAll(arrival(Action.MERGE_AND_LOOK));
        return steps;
    }

    /** States go into the message boxes 0 and 1. Deltas go into box 2, so that they do not overwrite a state. */
    private List<Step> both(Action ofOne, Action ofOther) {
        boolean sendsState = ofOne == Action.TELL;
        return List.of(
                new Step(ofOne, one.replica(), one.element(), sendsState ? 0 : 2, sendsState),
                new Step(ofOther, other.replica(), other.element(), sendsState ? 1 : 2, sendsState));
    }

    private List<Step> arrival(Action merge) {
        return List.of(new Step(merge, other.replica(), "", 0, false), new Step(merge, one.replica(), "", 1, false));
    }
}
