package gossipkit.tests.sets.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.sets.harness.Step.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the histories that all "sets" checks share: with every kind of step, unusual names and large states. */
final class AwkwardRuns {

    private AwkwardRuns() {}

    static List<Step> awkward(Draw draw) {
        List<String> elements = elements(draw);
        OpeningSteps opening = OpeningSteps.of(draw, elements.get(0));
        List<Step> steps = new ArrayList<>(opening.steps());
        steps.addAll(random(draw, opening.replicas(), elements, draw.between(35, 65) - steps.size()));
        return steps;
    }

    static List<String> elements(Draw draw) {
        if (draw.oneIn(8)) {
            // A locale-aware comparison treats some of these as equal.
            return List.of("\u00e9", "e\u0301", "\u00e9\u0001", "\u00c9");
        }
        List<String> elements = new ArrayList<>(draw.names(draw.of(1, 1, 2, 3)));
        if (draw.oneIn(2)) {
            elements.add(draw.of(List.of("", "", " ", "null", "e".repeat(Awkward.MANY))));
        }
        return elements;
    }

    private static List<Step> random(Draw draw, List<String> replicas, List<String> elements, int length) {
        List<Action> mix = new ArrayList<>(draw.mix(List.of(
                Action.ADD, Action.ADD, Action.ADD, Action.REMOVE, Action.REMOVE, Action.INCREMENT, Action.DECREMENT)));
        mix.addAll(Collections.nCopies(mix.size() / 2, Action.MERGE));
        Stream.of(Action.RESTART, Action.RESTART, Action.RESTART_LATER, Action.RESTART_BARELY)
                .filter(action -> draw.oneIn(2))
                .forEach(mix::add);
        int wholeStateOneIn = draw.of(1, 4, 20, 1_000);
        int messageBoxes = draw.of(3, Step.BOXES, 2 * Step.BOXES);
        boolean manyDots = draw.oneIn(4);
        List<String> callers = draw.mix(replicas);
        List<String> favourites = draw.mix(elements);
        List<Step> steps = new ArrayList<>();
        while (steps.size() < length) {
            Action action = draw.of(mix);
            String replica = draw.of(action == Action.MERGE ? replicas : callers);
            // A Step puts its delta into this mailbox, or its whole state if its flag is true. A merge reads from it.
            int box = draw.below(messageBoxes);
            if (draw.oneIn(25)) {
                steps.addAll(ConcurrentEdits.any(draw, replicas, elements).steps());
            } else if (action == Action.RESTART_LATER) {
                // The new process finds its counts at this height, and with manyDots also its add numbers (dots).
                int height = manyDots ? draw.of(8, 126) : draw.of(126, 254, 1_022, 9_900);
                steps.add(new Step(action, replica, "", height, manyDots));
            } else {
                steps.add(new Step(action, replica, draw.of(favourites), box, draw.oneIn(wholeStateOneIn)));
            }
            // Half of all edits reach the next replica at once, as over a lossy link.
            if (action.edits() && draw.oneIn(2)) {
                String next = replicas.get((replicas.indexOf(replica) + 1) % replicas.size());
                steps.add(new Step(Action.MERGE, next, "", box, false));
            }
        }
        return steps;
    }

    /** Returns a history with many steps, with many replicas, or with many gaps that close at once or one by one. */
    static List<Step> large(Draw draw) {
        int many = Collections.max(Awkward.SIZES);
        List<Step> steps = new ArrayList<>();
        switch (draw.number()) {
            case 0 -> steps.addAll(random(draw, List.of("a", "b", "c"), List.of("e1", "e2", "e3"), Awkward.MANY));
            case 1 -> steps.add(new Step(Action.MANY_REPLICAS, "a", "e1", Awkward.MANY, false));
            case 2 -> {
                steps.add(new Step(Action.EVEN_DOTS, "a", "", many, false));
                steps.add(new Step(Action.ODD_DOTS, "a", "", many, false));
                steps.add(new Step(Action.LATER_DOTS, "d", "", many, false));
                steps.add(new Step(Action.ODD_DOTS, "d", "", 1, false));
                steps.add(new Step(Action.RESTART_LATER, "c", "", many, true));
                steps.add(new Step(Action.ADD, "c", "e1", 0, false));
            }
            default -> {
                int size = Awkward.SIZES.get(2);
                IntStream.range(0, size).forEach(box -> steps.add(new Step(Action.ADD, "a", "e" + box, box, false)));
                draw.shuffled(size).forEach(box -> steps.add(new Step(Action.MERGE, "b", "", box, false)));
            }
        }
        for (Action call : List.of(Action.INCREMENT, Action.REMOVE, Action.ADD)) {
            steps.add(new Step(call, "a", "e1", 0, call == Action.INCREMENT));
            steps.add(new Step(Action.MERGE, "b", "", 0, false));
        }
        return steps;
    }
}
