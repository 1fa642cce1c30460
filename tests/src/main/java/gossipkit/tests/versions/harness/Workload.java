package gossipkit.tests.versions.harness;

import static gossipkit.tests.versions.harness.Workload.Action.MERGE;
import static gossipkit.tests.versions.harness.Workload.Action.MERGE_LATE;
import static gossipkit.tests.versions.harness.Workload.Action.READ;
import static gossipkit.tests.versions.harness.Workload.Action.WRITE;

import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;

/**
 * Generates ordinary work of clients at a few replicas, for the guarantees of "versions". Most workloads have random
 * steps, and then one race: a fixed script of competing writes. It comes last, so no later write hides its effect.
 */
public final class Workload {

    private static final int RACES = 5;

    private static final int RANDOM_RUNS = 4 * RACES;

    /** The random workloads, and then the four fixed ones of {@link #generate}. */
    public static final int RUNS = RANDOM_RUNS + 4;

    /** Replica b needs a newer state, and then a concurrent one. */
    public static final List<Step> WITH_COMPARE = List.of(
            new Step(Action.COMPARE, "", "b"),
            new Step(WRITE, "Ann", "a"),
            new Step(MERGE, "a", "b"),
            new Step(WRITE, "Ann", "a"),
            new Step(WRITE, "Bob", "b"),
            new Step(WRITE, "Bob", "b"),
            new Step(MERGE, "a", "b"));

    /** Bob deletes what he has read elsewhere, and Ann what she has written. Neither has seen Carl's value. */
    public static final List<Step> WITH_DELETE = List.of(
            new Step(WRITE, "Dora", "c"),
            new Step(READ, "Bob", "c"),
            new Step(Action.DELETE, "Bob", "b"),
            new Step(WRITE, "Ann", "a"),
            new Step(MERGE, "a", "b"),
            new Step(WRITE, "Carl", "a"),
            new Step(Action.DELETE, "Ann", "a"),
            new Step(MERGE, "b", "a"),
            new Step(WRITE, "Ann", "a"),
            // Eve goes on from the answer of a delete.
            new Step(Action.DELETE, "Eve", "d"),
            new Step(WRITE, "Eve", "d"),
            new Step(WRITE, "Eve", "d"));

    /** A write after a restart needs a new dot (event id), even if all of the replica's own values were replaced. */
    public static final List<Step> WITH_RESTART = List.of(
            new Step(WRITE, "Ann", "a"),
            new Step(MERGE, "a", "b"),
            new Step(Action.RESTART, "", "a"),
            new Step(WRITE, "Bob", "a"),
            new Step(READ, "Ann", "a"),
            new Step(WRITE, "Ann", "b"),
            new Step(MERGE, "b", "a"),
            new Step(Action.RESTART, "", "a"),
            new Step(WRITE, "Carl", "a"));

    private static final List<String> REPLICAS = List.of("a", "b", "c");
    private static final int RANDOM_STEPS = 10;

    private Workload() {}

    public enum Action {
        READ,
        /** A client writes a new value, with the context that its last read, write or delete returned. */
        WRITE,
        /** The state of another replica arrives. */
        MERGE,
        /** The state of another replica is sent now, and arrives at the very end of the run. */
        MERGE_LATE,
        DELETE,
        /** A new object merges the state of the old one. */
        RESTART,
        /** From now on, a replica merges only states in which its {@code compare} finds news. */
        COMPARE,
        /** A client writes the empty value, which others may have written too. */
        WRITE_EMPTY
    }

    /**
     * One action at a replica. A step is valid after any others, so a failing run can be shrunk. {@code from} is the
     * client, or the replica that sends its state; it is empty for RESTART and COMPARE.
     */
    public record Step(Action action, String from, String replica) {}

    /** The same workloads for all guarantees of a grade. */
    public static Arbitrary<List<Step>> any() {
        return Scripts.of("versions workload", Workload::generate);
    }

    private static List<Step> generate(Draw draw) {
        return switch (draw.number() - RANDOM_RUNS) {
            case 0 -> equalValues("Ann", "a");
            case 1 -> equalValues("Carl", "b");
            case 2 -> manyReplicas();
            case 3 -> burst();
            default -> randomRun(draw);
        };
    }

    /** Bob replaces only the first of two writes of the same value. */
    private static List<Step> equalValues(String second, String there) {
        return List.of(
                new Step(Action.WRITE_EMPTY, "Ann", "a"),
                new Step(READ, "Bob", "a"),
                new Step(Action.WRITE_EMPTY, second, there),
                new Step(MERGE, there, "a"),
                new Step(WRITE, "Bob", "a"),
                new Step(READ, "Bob", "a"),
                new Step(Action.WRITE_EMPTY, "Dora", "a"),
                new Step(WRITE, "Bob", "a"));
    }

    /** Ann replaces the values of 12 replicas, which still have them. */
    private static List<Step> manyReplicas() {
        List<Step> steps = new ArrayList<>();
        for (int number = 1; number <= 12; number++) {
            steps.add(new Step(WRITE, "client" + number, "n" + number));
            steps.add(new Step(MERGE, "n" + number, "a"));
        }
        steps.addAll(List.of(new Step(READ, "Ann", "a"), new Step(WRITE, "Ann", "a")));
        return steps;
    }

    /** A race after so many writes that equal numbers are no longer the same {@code Long} object. */
    private static List<Step> burst() {
        List<Step> steps = new ArrayList<>(Collections.nCopies(130, new Step(WRITE, "Ann", "a")));
        steps.addAll(atTwoReplicas("a", "b"));
        return steps;
    }

    private static List<Step> randomRun(Draw draw) {
        List<Step> steps = draw.steps(RANDOM_STEPS, () -> randomStep(draw));
        List<String> replicas = twoReplicas(draw);
        steps.addAll(race(draw.number() % RACES, replicas.get(0), replicas.get(1)));
        return steps;
    }

    private static Step randomStep(Draw draw) {
        String client = draw.of(List.of("Carl", "Dora"));
        List<String> replicas = twoReplicas(draw);
        return draw.of(List.of(
                new Step(READ, client, replicas.get(0)),
                new Step(WRITE, client, replicas.get(0)),
                new Step(draw.oneIn(3) ? MERGE_LATE : MERGE, replicas.get(0), replicas.get(1))));
    }

    private static List<String> twoReplicas(Draw draw) {
        return draw.shuffled(REPLICAS.size()).stream()
                .limit(2)
                .map(REPLICAS::get)
                .toList();
    }

    private static List<Step> race(int kind, String here, String there) {
        return switch (kind) {
            case 0 -> atOneReplica(here);
            case 1 -> atTwoReplicas(here, there);
            case 2 -> readHereWriteThere(here, there);
            case 3 -> withoutReading(here);
            // Eve is alone at two new replicas, so each answer covers all her writes.
            default ->
                Stream.of("d", "e", "d", "d")
                        .map(replica -> new Step(WRITE, "Eve", replica))
                        .toList();
        };
    }

    /** Ann's last write has seen her own, but not Bob's. */
    private static List<Step> atOneReplica(String here) {
        return List.of(
                new Step(WRITE, "Ann", here),
                new Step(READ, "Ann", here),
                new Step(READ, "Bob", here),
                new Step(WRITE, "Ann", here),
                new Step(READ, "Ann", here),
                new Step(WRITE, "Bob", here),
                new Step(WRITE, "Ann", here),
                new Step(READ, "Bob", here));
    }

    /** Both replace the same value, and an old state still has it. */
    private static List<Step> atTwoReplicas(String here, String there) {
        return List.of(
                new Step(WRITE, "Ann", here),
                new Step(MERGE, here, there),
                new Step(MERGE_LATE, here, there),
                new Step(READ, "Ann", here),
                new Step(READ, "Bob", there),
                new Step(WRITE, "Ann", here),
                new Step(WRITE, "Bob", there));
    }

    /** Bob replaces a value at a replica that it has not reached yet. */
    private static List<Step> readHereWriteThere(String here, String there) {
        return List.of(new Step(WRITE, "Ann", here), new Step(READ, "Bob", here), new Step(WRITE, "Bob", there));
    }

    /** Bob writes with the context that his last write returned, and never sees Ann's value. */
    private static List<Step> withoutReading(String here) {
        return List.of(new Step(WRITE, "Ann", here), new Step(WRITE, "Bob", here), new Step(WRITE, "Bob", here));
    }
}
