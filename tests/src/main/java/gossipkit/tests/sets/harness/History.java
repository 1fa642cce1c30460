package gossipkit.tests.sets.harness;

import gossipkit.sets.Dot;
import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A run of replicas with the model beside it: after each step, what the replica knows and what it returns are compared. */
public final class History {

    /** No check is about this task: other runs have to show whose mistake it is. */
    private static final int UNKNOWN = 0;

    private static final int COUNTER = 1;
    private static final int MERGE = 3;
    private static final int ADD_WINS = 4;
    private static final int ANY_ORDER = 6;
    private static final String RESULT = "what the last call returned";

    private final Referee referee;
    private final Judge judge;
    private final boolean withCounter;
    private final boolean withElements;
    private final Map<String, SetReplica> replicas = new HashMap<>();
    private final Map<String, List<Meaning>> past = new HashMap<>();
    private final Map<Integer, Parcel> boxes = new HashMap<>();

    /** The state that each replica told after its last call, if the model looked. */
    private final Map<String, SetState> written = new HashMap<>();

    /** The replicas that were called since the model looked at them. */
    private final Set<String> unseen = new LinkedHashSet<>();

    /** Whether the model looks after the current step. */
    private boolean looks;

    /** @param state as a replica has written it down; null if the model has not asked, and writes it down itself */
    private record Parcel(Meaning meaning, SetState state, boolean whole) {

        Parcel(Meaning meaning) {
            this(meaning, null, true);
        }
    }

    private History(Referee referee, List<Step> steps) {
        this.referee = referee;
        this.judge = new Judge(referee);
        this.withCounter = steps.stream().anyMatch(step -> step.action().counts());
        this.withElements = steps.stream().anyMatch(step -> step.action().edits());
    }

    /** Plays the steps, and looks at what those rules demand of each. */
    public static void demand(List<Step> steps, String... rules) {
        trial(COUNTER, steps).run().accept(Referee.ofRules(rules));
    }

    /** Plays the steps, and fails if the model blames that task. */
    public static void demand(int task, List<Step> steps) {
        trial(task, steps).demandTask(task);
    }

    /** The steps for a check of that task. */
    public static Trial trial(int task, List<Step> steps) {
        boolean large = steps.stream().anyMatch(step -> step.action().isLarge());
        return new Trial(
                steps,
                steps.size() + (large ? Trial.LARGE : 0),
                referee -> referee.play(steps, new History(referee, steps)::play),
                () -> demandBasics(task));
    }

    private static void demandBasics(int task) {
        if (task != COUNTER) {
            SetReplica replica = Subject.make(SetReplica.class, "a");
            replica.add("milk");
            Demands.demandElements("E1", replica, "milk");
        }
    }

    private void play(Step step) {
        String name = step.replica();
        looks = referee.looks() || step.action() == Step.Action.MERGE_AND_LOOK;
        referee.begins(step.action().counts() ? COUNTER : MERGE);
        switch (step.action()) {
            case MERGE, MERGE_AND_LOOK ->
                Optional.ofNullable(boxes.get(step.box())).ifPresent(parcel -> merge(step, parcel));
            case TELL -> boxes.put(step.box(), new Parcel(known(name)));
            case RESTART -> restart(step, oldNews(step), known(name));
            case RESTART_LATER -> restart(step, List.of(), known(name).later(name, step.box(), step.whole()));
            case RESTART_BARELY -> restart(step, List.of(), known(name).leastToGoOn(name));
            case MANY_REPLICAS, ODD_DOTS, EVEN_DOTS, LATER_DOTS -> merge(step, new Parcel(LargeStates.stateOf(step)));
            default -> call(step);
        }
        if (looks) {
            for (String other : List.copyOf(unseen)) {
                Meaning expected = known(other);
                Meaning found = look(other, expected).meaning();
                judge.compareDots(MERGE, "M1", other, expected, found);
                judge.compareCounts(COUNTER, "C3", other, expected, found);
            }
        }
    }

    /** What the replica knew when it was half as old, and what is in the box. */
    private List<Parcel> oldNews(Step step) {
        List<Meaning> life = past.getOrDefault(step.replica(), List.of(Meaning.NOTHING));
        return Stream.concat(Stream.of(new Parcel(life.get(life.size() / 2))), Stream.ofNullable(boxes.get(step.box())))
                .toList();
    }

    private void restart(Step step, List<Parcel> first, Meaning saved) {
        replicas.remove(step.replica());
        past.remove(step.replica());
        written.remove(step.replica());
        first.forEach(parcel -> merge(step, parcel));
        merge(step, new Parcel(saved));
    }

    private void call(Step step) {
        String name = step.replica();
        Meaning before = known(name);
        SetReplica replica = replica(name);
        SetState delta = switch (step.action()) {
            case ADD -> replica.add(step.element());
            case REMOVE -> replica.remove(step.element());
            case INCREMENT -> replica.increment();
            default -> replica.decrement();
        };
        Meaning expected = before.after(step);
        Parcel after = look(name, expected);
        if (!expected.equals(after.meaning())) {
            blameCall(step, before, expected, after.meaning());
        }
        compareViews(name, after, step.action() == Step.Action.ADD ? "E2" : "E4", ADD_WINS);
        Parcel changes = compareDelta(after.meaning().since(before), delta);
        boxes.put(step.box(), step.whole() ? after : changes);
    }

    private void blameCall(Step step, Meaning before, Meaning expected, Meaning found) {
        String name = step.replica();
        judge.compareCounts(COUNTER, "C1", name, expected, found);
        if (step.action().counts()) {
            judge.compareDots(COUNTER, "C1", name, expected, found);
            return;
        }
        boolean adds = step.action() == Step.Action.ADD;
        Dot added = before.nextDot(name);
        boolean wasThere = before.dotsOf(step.element()).findAny().isPresent();
        boolean didNothing = wasThere && found.equals(before);
        if (adds && !didNothing && !expected.stage(added).equals(found.stage(added))) {
            referee.stop(before.hasGaps() ? ANY_ORDER : MERGE, Judge.wrongStage("E3", added, name, expected, found));
        }
        if (adds && didNothing && before.hasGaps()) {
            // A number that overlooks a gap may be that of the old dot. Then the two mistakes look the same.
            judge.compareDots(UNKNOWN, "E2", name, expected, found);
        }
        if (before.hasTwinDots(step.element())) {
            judge.compareDots(ANY_ORDER, "M2", name, expected, found);
        } else {
            boolean several = before.dotsOf(step.element()).count() > 1;
            judge.compareDots(adds || several ? ADD_WINS : MERGE, adds ? "E2" : "E4", name, expected, found);
        }
    }

    /** Returns what others are told: the delta, or a right one in its place. */
    private Parcel compareDelta(Meaning changes, SetState delta) {
        SetState right = changes.normalForm();
        if (right.equals(delta)) {
            return new Parcel(changes, right, false);
        }
        if (delta == null) {
            referee.note(Judge.DELTAS, new RuleBroken("D1.all-that-changed", right.toString(), "null"));
        } else if (Meaning.of(delta).equals(changes)) {
            judge.compareForm(RESULT, right, delta);
            return new Parcel(changes, delta, false);
        } else {
            judge.compareDots(Judge.DELTAS, "D1", RESULT, changes, Meaning.of(delta));
            judge.compareCounts(Judge.DELTAS, "D1", RESULT, changes, Meaning.of(delta));
        }
        return new Parcel(changes, right, false);
    }

    private void merge(Step step, Parcel given) {
        String name = step.replica();
        Meaning before = known(name);
        boolean inOrder = given.whole() && !before.hasGaps() && !given.meaning().hasGaps();
        int task = inOrder ? MERGE : ANY_ORDER;
        referee.begins(withElements ? task : COUNTER);
        SetState writtenBefore = written.get(name);
        boolean answer =
                replica(name).merge(given.state() == null ? given.meaning().normalForm() : given.state());
        Meaning expected = before.and(given.meaning());
        Parcel after = look(name, expected);
        after.meaning().firstDifference(expected).ifPresent(dot -> {
            String rule = inOrder || given.meaning().dots().containsKey(dot) ? "M1" : "M2";
            referee.stop(task, Judge.wrongStage(rule, dot, name, expected, after.meaning()));
        });
        judge.compareCounts(COUNTER, "C3", name, expected, after.meaning());
        compareViews(name, after, "M1.elements-follow", task);
        boolean changed = !after.meaning().equals(before);
        // Only a state that is not in normal form can be written anew without news. That is the mistake then.
        boolean rewritten = !changed && looks && writtenBefore != null && !writtenBefore.equals(after.state());
        if (!rewritten || !answer) {
            String what = "the result of the last merge, which changed "
                    + (changed ? "a dot or a count" : "no dot and no count") + " in " + name;
            referee.noteUnlessEqual(task, Clauses.ofAnswer(changed), what, changed, answer);
        }
        if (step.whole() && step.action() == Step.Action.MERGE) {
            boxes.put(step.box(), after);
        }
    }

    /** What the replica knows now: by its own account if the model looks, else what it should. */
    private Parcel look(String name, Meaning expected) {
        Holdings.offer(() -> Holdings.of(name, Meaning.of(replica(name).state()).texts(), expected.texts()));
        Parcel now = new Parcel(expected);
        unseen.add(name);
        written.remove(name);
        if (looks) {
            unseen.remove(name);
            SetState state = replica(name).state();
            written.put(name, state);
            SetState right = expected.normalForm();
            now = new Parcel(right.equals(state) ? expected : Meaning.of(state), state, true);
            if (!right.equals(state) && now.meaning().equals(expected)) {
                judge.compareForm("the state of " + name, right, state);
            }
        }
        past.computeIfAbsent(name, first -> new ArrayList<>()).add(now.meaning());
        return now;
    }

    /** @param rule the rule of the last call, which wrong elements break */
    private void compareViews(String name, Parcel after, String rule, int task) {
        if (looks && withCounter) {
            referee.noteUnlessEqual(
                    COUNTER,
                    "C2",
                    "counter of " + name,
                    after.meaning().counter(),
                    replica(name).counter());
        }
        if (looks && withElements) {
            Set<String> expected = after.meaning().elements();
            Set<String> found = replica(name).elements();
            if (!expected.equals(found)) {
                String clause = Clauses.ofElements(rule, found == null || !found.containsAll(expected));
                referee.note(task, Contrast.broken(clause, "elements of " + name, expected, found));
            }
        }
    }

    private Meaning known(String name) {
        List<Meaning> life = past.getOrDefault(name, List.of(Meaning.NOTHING));
        return life.get(life.size() - 1);
    }

    private SetReplica replica(String name) {
        return replicas.computeIfAbsent(name, id -> Subject.make(SetReplica.class, id));
    }
}
