package gossipkit.tests.sets.harness;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A run of replicas. What a replica should know after a step follows from what it knew before, by its own account, and
 * from what it was given. So one mistake does not make the next step wrong too.
 */
public final class History {

    private static final String RESULT = "what the last call returned";

    private final Judge judge;
    private final Map<String, SetReplica> replicas = new HashMap<>();
    private final Map<String, Meaning> known = new HashMap<>();
    private final Map<Integer, SetState> boxes = new HashMap<>();

    private History(Judge judge) {
        this.judge = judge;
    }

    /** Plays the steps, and looks at what those rules demand of each. */
    public static void demand(List<Step> steps, String... rules) {
        History history = new History(new Judge(Set.of(rules)));
        steps.forEach(history::play);
    }

    private void play(Step step) {
        if (step.action() == Step.Action.RESTART) {
            SetState saved = replica(step.replica()).state();
            replicas.remove(step.replica());
            known.remove(step.replica());
            Optional.ofNullable(boxes.get(step.box())).ifPresent(first -> merge(step, first));
            merge(step, saved);
        } else if (step.action() != Step.Action.MERGE) {
            call(step);
        } else if (boxes.containsKey(step.box())) {
            merge(step, boxes.get(step.box()));
        }
    }

    private void call(Step step) {
        String name = step.replica();
        Meaning before = known(name);
        SetState delta = call(replica(name), step);
        SetState state = replica(name).state();
        Meaning after = Meaning.of(state);
        judgeCall(step, before, after);
        judgeDelta(after.since(before), delta);
        settle(name, state, after);
        boxes.put(step.box(), step.whole() ? state : delta);
    }

    private static SetState call(SetReplica replica, Step step) {
        return switch (step.action()) {
            case ADD -> replica.add(step.element());
            case REMOVE -> replica.remove(step.element());
            case INCREMENT -> replica.increment();
            case DECREMENT -> replica.decrement();
            case MERGE, RESTART -> throw new IllegalArgumentException("a merge needs a state");
        };
    }

    private void judgeCall(Step step, Meaning before, Meaning after) {
        String name = step.replica();
        switch (step.action()) {
            case ADD -> {
                Dot added = before.nextDot(name);
                judge.stage("E3", added, name, before.with(added, step.element()), after);
                if (before.hasTwinDots(step.element())) {
                    judge.stages("M2", name, before.without(step.element()).with(added, step.element()), after);
                }
                if (judge.looksAt("D1") && after.dots().isEmpty()) {
                    throw new RuleBroken("D1", "the new dot in " + name, "nothing, so nothing can be told of it");
                }
            }
            case REMOVE ->
                judge.stages(
                        before.hasTwinDots(step.element()) ? "M2" : "E4", name, before.without(step.element()), after);
            case INCREMENT -> judge.counts("C1", name, before.withIncrement(name), after);
            default -> judge.counts("C1", name, before.withDecrement(name), after);
        }
    }

    private void judgeDelta(Meaning changes, SetState delta) {
        if (judge.looksAt("N1")) {
            judge.equal("D1", RESULT, changes.normalForm(), delta);
        } else if (judge.looksAt("D1")) {
            judge.stages("D1", RESULT, changes, Meaning.of(delta));
            judge.counts("D1", RESULT, changes, Meaning.of(delta));
        }
    }

    private void merge(Step step, SetState given) {
        String name = step.replica();
        Meaning before = known(name);
        Meaning news = Meaning.of(given);
        boolean answer = replica(name).merge(given);
        SetState state = replica(name).state();
        Meaning after = Meaning.of(state);
        Meaning expected = before.and(news);
        news.dots().keySet().forEach(dot -> judge.stage("M1", dot, name, expected, after));
        judge.stages(judge.looksAt("M2") ? "M2" : "M1", name, expected, after);
        judge.counts("C3", name, expected, after);
        if (judge.looksAt("M1")) {
            judge.equal(
                    "M1",
                    "elements of " + name + " after the merge",
                    after.elements(),
                    replica(name).elements());
        }
        boolean changed = !after.equals(before);
        String what = "answer to the last merge, which told " + name + (changed ? " news" : " nothing new");
        judge.equal("M3", what, changed, answer);
        settle(name, state, after);
        if (step.whole()) {
            boxes.put(step.box(), state);
        }
    }

    private void settle(String name, SetState state, Meaning after) {
        if (judge.looksAt("C2")) {
            judge.equal(
                    "C2", "counter of " + name, after.counter(), replica(name).counter());
        }
        judge.equal("N1", "state of " + name, after.normalForm(), state);
        known.put(name, after);
    }

    private Meaning known(String name) {
        return known.getOrDefault(name, Meaning.NOTHING);
    }

    private SetReplica replica(String name) {
        return replicas.computeIfAbsent(name, id -> Subject.make(SetReplica.class, id));
    }
}
