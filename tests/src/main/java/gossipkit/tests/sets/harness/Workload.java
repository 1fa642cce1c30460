package gossipkit.tests.sets.harness;

import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;

/**
 * Generates ordinary use of a few replicas, for the guarantees of "sets". Most workloads have some random steps, and
 * then one race on other elements. Each race is played with whole states, and with deltas (calls' results).
 */
public final class Workload {

    private static final int RACES = 8;

    private static final int RANDOM_RUNS = 4 * RACES;

    public static final int RUNS = RANDOM_RUNS + 3;

    private static final List<String> REPLICAS = List.of("a", "b", "c");
    private static final int RANDOM_STEPS = 4;
    private static final String MILK = "milk";
    private static final String BREAD = "bread";

    private final List<Step> steps = new ArrayList<>();
    private final boolean withDeltas;

    private Workload(boolean withDeltas) {
        this.withDeltas = withDeltas;
    }

    public enum Action {
        ADD,
        REMOVE,
        INCREMENT,
        DECREMENT,
        /** The replica sends its whole state to all others. */
        SEND_STATE,
        /** The replica merges the latest message of another replica, which overtakes earlier ones. */
        RECEIVE,
        /** A new object merges the state of the old one. */
        RESTART,
        /** From now on a new replica merges every message, and passes it on if {@code merge} returns true. */
        RELAY
    }

    /**
     * One action of a replica. A step is valid after any others, so a failing run can be shrunk.
     *
     * @param argument the element, or the sender of the message
     * @param sendsDelta whether the replica sends what the call returns to all others
     */
    public record Step(Action action, String replica, String argument, boolean sendsDelta) {}

    /** The same workloads for all guarantees of a grade. */
    public static Arbitrary<List<Step>> any() {
        return Scripts.of("sets workload", draw -> switch (draw.number() - RANDOM_RUNS) {
            case 0 -> new Workload(true).similarElements();
            case 1 -> new Workload(true).burst();
            case 2 -> new Workload(false).partlyOutdated();
            default -> new Workload(draw.number() % RANDOM_RUNS >= RANDOM_RUNS / 2).randomRun(draw);
        });
    }

    private List<Step> similarElements() {
        List.of("", "Milk", MILK, "milk powder").forEach(element -> add("n1", element));
        add("n10", "");
        remove("n1", MILK);
        remove("n10", "");
        return steps;
    }

    /** Replica b misses most of a burst, and restarts with the gaps. Then deltas and whole states mix. */
    private List<Step> burst() {
        step(Action.RELAY, "a", "");
        for (int number = 1; number <= 12; number++) {
            add("a", "item" + number);
            if (number % 4 == 0) {
                sendAndReceive("a", "b");
            }
        }
        remove("b", "item8");
        step(Action.RESTART, "b", "");
        step(Action.SEND_STATE, "b", "");
        sendAndReceive("b", "a");
        remove("a", "item10");
        add("a", MILK);
        step(Action.SEND_STATE, "a", "");
        return steps;
    }

    /** In the last state of b, its own new entries stand between outdated entries for a and c. */
    private List<Step> partlyOutdated() {
        for (String replica : List.of("a", "c")) {
            countAndAdd(replica, MILK);
            sendAndReceive(replica, "b");
            countAndAdd(replica, BREAD);
        }
        countAndAdd("b", "soup");
        return steps;
    }

    /** Increments and decrements differ in number, so that the loss of both shows. */
    private void countAndAdd(String replica, String element) {
        step(Action.INCREMENT, replica, "");
        step(Action.INCREMENT, replica, "");
        step(Action.DECREMENT, replica, "");
        add(replica, element);
    }

    private List<Step> randomRun(Draw draw) {
        step(Action.RELAY, "a", "");
        for (int step = 0; step < RANDOM_STEPS; step++) {
            List<String> replicas = shuffled(draw);
            switch (draw.below(4)) {
                case 0 -> add(replicas.get(0), draw.of(List.of("salt", "tea")));
                case 1 -> remove(replicas.get(0), "salt");
                case 2 -> step(Action.INCREMENT, replicas.get(0), "");
                default -> sendAndReceive(replicas.get(0), replicas.get(1));
            }
        }
        String here = shuffled(draw).get(0);
        String there = REPLICAS.get((REPLICAS.indexOf(here) + draw.between(1, 2)) % REPLICAS.size());
        switch (draw.number() % RACES) {
            case 0 -> removedElsewhere(here, there);
            case 1 -> overtaken(here, there);
            case 2 -> addedAgain(here, there);
            case 3 -> removeHasSeenAllAdds(here, there);
            case 4 -> removeHasSeenOneAdd(here, there);
            case 5 -> bothAddAndRemove(here, there);
            case 6 -> restarted(here, there);
            default -> bothCount(here, there);
        }
        return steps;
    }

    private static List<String> shuffled(Draw draw) {
        return draw.shuffled(REPLICAS.size()).stream().map(REPLICAS::get).toList();
    }

    /** The removal is the only change that the second replica has to send back. */
    private void removedElsewhere(String here, String there) {
        sendAndReceive(there, here);
        add(here, MILK);
        sendAndReceive(here, there);
        remove(there, MILK);
    }

    /** The other replica hears of the removal before it hears of the adds. */
    private void overtaken(String here, String there) {
        add(here, BREAD);
        add(here, MILK);
        remove(here, MILK);
        sendAndReceive(here, there);
        add(here, "soup");
    }

    /** Milk is added again while it is removed, and bread after it was removed. */
    private void addedAgain(String here, String there) {
        add(here, MILK);
        sendAndReceive(here, there);
        add(here, BREAD);
        remove(here, BREAD);
        remove(here, MILK);
        add(there, MILK);
        add(there, BREAD);
    }

    private void removeHasSeenAllAdds(String here, String there) {
        add(here, MILK);
        add(here, MILK);
        add(there, MILK);
        sendAndReceive(there, here);
        remove(here, MILK);
    }

    /** Whichever of two adds a merge might forget, the removal of the other one shows it. */
    private void removeHasSeenOneAdd(String here, String there) {
        addAtBoth(here, there, MILK);
        sendAndReceive(here, there);
        remove(here, MILK);
        addAtBoth(here, there, BREAD);
        sendAndReceive(there, here);
        remove(there, BREAD);
    }

    /** Each replica hears of the other's add only after it has removed its own. */
    private void bothAddAndRemove(String here, String there) {
        addAtBoth(here, there, MILK);
        sendState(here);
        sendState(there);
        remove(here, MILK);
        remove(there, MILK);
        step(Action.RECEIVE, here, there);
        step(Action.RECEIVE, there, here);
    }

    private void bothCount(String here, String there) {
        step(Action.DECREMENT, "d", "");
        step(Action.INCREMENT, here, "");
        step(Action.INCREMENT, here, "");
        step(Action.INCREMENT, there, "");
        step(Action.INCREMENT, there, "");
        sendAndReceive(here, there);
        step(Action.DECREMENT, here, "");
        step(Action.DECREMENT, here, "");
        step(Action.DECREMENT, there, "");
    }

    /** The new object must go on from its old counts and numbers. */
    private void restarted(String here, String there) {
        for (String element : List.of(MILK, BREAD)) {
            step(Action.INCREMENT, here, "");
            step(Action.DECREMENT, here, "");
            add(here, element);
            sendAndReceive(here, there);
            remove(here, MILK);
            step(Action.RESTART, here, "");
        }
    }

    private void addAtBoth(String here, String there, String element) {
        add(here, element);
        add(there, element);
    }

    private void add(String replica, String element) {
        step(Action.ADD, replica, element);
    }

    private void remove(String replica, String element) {
        step(Action.REMOVE, replica, element);
    }

    private void sendAndReceive(String from, String to) {
        sendState(from);
        step(Action.RECEIVE, to, from);
    }

    private void sendState(String replica) {
        if (!withDeltas) {
            step(Action.SEND_STATE, replica, "");
        }
    }

    private void step(Action action, String replica, String argument) {
        steps.add(new Step(action, replica, argument, withDeltas));
    }
}
