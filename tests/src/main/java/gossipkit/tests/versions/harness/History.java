package gossipkit.tests.versions.harness;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Bytes;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import gossipkit.versions.Context;
import gossipkit.versions.Order;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A run of clients and replicas, with a model beside it. */
public final class History {

    private static final int COMPARE = 1;
    static final int CONFLICT = 3;
    static final int MERGE = 4;
    private static final int ANSWER = 5;
    private static final int DELETE = 6;
    static final int RESTART = 7;

    /** Empty, equal hash codes, no characters in UTF-8, and long. */
    private static final List<Bytes> ODD_VALUES = List.of(
            Bytes.of(),
            Bytes.utf8("Aa"),
            Bytes.utf8("BB"),
            Bytes.parse("80"),
            Bytes.parse("ff"),
            Bytes.of(new byte[1_100]));

    private final Referee referee;
    private final boolean withStates;
    private final Past past = new Past();
    private final Map<String, Register> registers = new HashMap<>();
    private final Map<String, List<RegisterState>> told = new HashMap<>();
    private final Map<Integer, Context> seen = new HashMap<>();

    /** The replicas that have events from an earlier life. */
    private final Set<String> reborn = new HashSet<>();

    /** The task of the last call of each replica that was called since the model looked at it. */
    private final Map<String, Integer> unseen = new LinkedHashMap<>();

    private int writes;

    private History(Referee referee, boolean withStates) {
        this.referee = referee;
        this.withStates = withStates;
    }

    /**
     * Plays the steps, and looks at what those rules demand. Clients go on from answers only if A1 is one of them;
     * states are compared only if V2 is.
     */
    public static void demand(List<Step> steps, String... rules) {
        Referee referee = Referee.ofRules(rules);
        List<Step> played = referee.isFor("A1") ? Step.goingOn(steps) : steps;
        referee.play(played, new History(referee, referee.isFor("V2"))::play);
    }

    /** Plays the steps, and fails if the model blames that task. */
    public static void demand(int task, List<Step> steps) {
        trial(task, steps).demandTask(task);
    }

    /** The steps for a check of that task: tame ones need no method that a later task writes. */
    public static Trial trial(int task, List<Step> steps) {
        List<Step> played = task >= ANSWER ? Step.goingOn(steps) : steps;
        boolean withStates =
                task >= MERGE || steps.stream().anyMatch(step -> step.action().task() == MERGE);
        boolean large = steps.stream().anyMatch(step -> step.action().isLarge());
        return new Trial(
                List.of(played, withStates),
                steps.size() + (large ? Trial.LARGE : 0),
                referee -> referee.play(played, new History(referee, withStates)::play),
                () -> demandBasics(task));
    }

    private static void demandBasics(int task) {
        Register register = Subject.make(Register.class, "a");
        if (task == COMPARE) {
            demandEqual(
                    "C1",
                    "compare({a=1}, {a=2})",
                    Order.BEFORE,
                    register.compare(Values.upTo("a", 1), Values.upTo("a", 2)));
        } else {
            register.write(Values.NOTHING, Values.ONE);
            Demands.demandValue("V1.write-keeps", register, Values.ONE);
        }
    }

    private void play(Step step) {
        String replica = step.replica();
        Context before = seen.getOrDefault(step.client(), Context.empty());
        referee.begins(step.action().task());
        switch (step.action()) {
            case READ -> seen.put(step.client(), look(replica));
            case READ_MORE -> seen.put(step.client(), Values.union(before, look(replica)));
            case FORGET -> seen.remove(step.client());
            case COMPARE -> compare(replica, before, past.known(step.from()));
            case WRITE -> write(step, before, Bytes.of((byte) (writes + 1)));
            case WRITE_SAME -> write(step, before, Values.ONE);
            case WRITE_ODD -> write(step, before, ODD_VALUES.get(writes % ODD_VALUES.size()));
            case WRITE_AFTER_MANY -> writeAfterMany(step);
            case DELETE -> happen(step, before, Optional.empty());
            case MERGE -> merge(replica, tell(step.from()));
            case MERGE_OLD -> merge(replica, told(step.from(), 0));
            case MERGE_OLDER -> merge(replica, told(step.from(), step.client()));
            case MERGE_MANY_VALUES -> merge(replica, past.ofStrangers(1, step.client()));
            case MERGE_MANY_REPLICAS -> merge(replica, past.ofStrangers(step.client(), 1));
            case RESTART -> restart(replica, tell(replica));
            case RESTART_IN_STEPS -> restart(replica, told(replica, 1), tell(step.from()), tell(replica));
            case RESTART_EMPTY -> restartEmpty(step);
            case LOSE_DISK -> loseDisk(replica, tell(step.from()));
            default -> throw new IllegalArgumentException("no such action: " + step.action());
        }
        if (referee.looks()) {
            List.copyOf(unseen.keySet()).forEach(this::look);
        }
    }

    private void compare(String replica, Context left, Context right) {
        Order found = register(replica).compare(left, right);
        String call = "compare(" + left + ", " + right + ") of " + replica;
        referee.noteUnlessEqual(COMPARE, "C1", call, Values.order(left, right), found);
    }

    private void write(Step step, Context before, Bytes value) {
        writes++;
        happen(step, before, Optional.of(value));
    }

    /** If the replica is that far already, the client has seen just what is there. */
    private void writeAfterMany(Step step) {
        Context earlierLife = Values.upTo(step.replica(), step.manyEvents());
        reborn.add(step.replica());
        write(step, Values.union(past.known(step.replica()), earlierLife), Values.ONE);
    }

    private void happen(Step step, Context before, Optional<Bytes> value) {
        String replica = step.replica();
        Register register = register(replica);
        Context answer = value.isPresent() ? register.write(before, value.get()) : register.delete(before);
        Context rightAnswer = past.happens(replica, before, value);
        unseen.put(replica, value.isPresent() ? CONFLICT : DELETE);
        if (referee.looks()) {
            look(replica);
        }
        int task = reborn.contains(replica) ? RESTART : value.isPresent() ? ANSWER : DELETE;
        if (!rightAnswer.equals(answer)) {
            String what = "the answer of " + (value.isPresent() ? "write" : "delete");
            referee.note(
                    task,
                    Contrast.broken(
                            Clauses.ofAnswer(rightAnswer, answer),
                            what,
                            rightAnswer.vector(),
                            answer == null ? null : answer.vector()));
        }
        if (step.goesOn()) {
            seen.put(step.client(), rightAnswer);
        }
    }

    private RegisterState tell(String replica) {
        RegisterState state = inspection(replica).state();
        told.computeIfAbsent(replica, first -> new ArrayList<>()).add(state);
        return state;
    }

    /** The state that a replica told so many before its last one, or its first. */
    private RegisterState told(String replica, int back) {
        List<RegisterState> states = told.getOrDefault(replica, List.of(RegisterState.empty()));
        return states.get(Math.max(0, states.size() - 1 - back));
    }

    private void merge(String replica, RegisterState state) {
        register(replica).merge(state);
        past.learn(replica, state.context());
        unseen.put(replica, MERGE);
    }

    private void restart(String replica, RegisterState... states) {
        registers.remove(replica);
        past.restart(replica);
        reborn.add(replica);
        Stream.of(states).forEach(state -> merge(replica, state));
    }

    /** Only the client of its first new event tells it of its earlier ones. */
    private void restartEmpty(Step step) {
        Context all = tell(step.replica()).context();
        restart(step.replica());
        happen(step, all, Optional.of(Values.TWO).filter(value -> step.goesOn()));
    }

    /** The host lets a replica keep its id only if it learns of all its events. */
    private void loseDisk(String replica, RegisterState fromAnother) {
        if (past.isComplete(fromAnother.context(), replica)) {
            restart(replica, fromAnother);
        }
    }

    /** Compares what a replica shows, and returns what it knows. */
    private Context look(String replica) {
        RegisterChecker inspection = inspection(replica);
        inspection.read(unseen.remove(replica), reborn.contains(replica));
        if (withStates) {
            inspection.state();
        }
        return past.known(replica);
    }

    private RegisterChecker inspection(String replica) {
        RegisterChecker inspection = new RegisterChecker(referee, replica, register(replica), past.state(replica));
        Holdings.offer(inspection::holdings);
        return inspection;
    }

    private Register register(String replica) {
        return registers.computeIfAbsent(replica, id -> Subject.make(Register.class, id));
    }
}
