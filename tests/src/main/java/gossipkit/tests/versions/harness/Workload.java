package gossipkit.tests.versions.harness;

import static gossipkit.tests.versions.harness.Workload.Action.MERGE;
import static gossipkit.tests.versions.harness.Workload.Action.MERGE_LATE;
import static gossipkit.tests.versions.harness.Workload.Action.READ;
import static gossipkit.tests.versions.harness.Workload.Action.WRITE;

import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;

/**
 * Ordinary work of clients at a few replicas, for the guarantees. A workload has some random steps, and then one race.
 * The race comes last, so that no later write hides what it did.
 */
public final class Workload {

    private static final int RACES = 5;

    /** Four runs for each kind of race. */
    public static final int RUNS = 4 * RACES;

    /** Replica b needs a newer state, and then a concurrent one. */
    public static final List<Step> WITH_COMPARE = List.of(
            new Step(Action.COMPARE, "", "b"),
            new Step(WRITE, "Ann", "a"),
            new Step(MERGE, "a", "b"),
            new Step(WRITE, "Ann", "a"),
            new Step(WRITE, "Bob", "b"));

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
            new Step(WRITE, "Ann", "a"));

    /** The write after the restart needs a new name. */
    public static final List<Step> WITH_RESTART = List.of(
            new Step(WRITE, "Ann", "a"),
            new Step(MERGE, "a", "b"),
            new Step(Action.RESTART, "", "a"),
            new Step(WRITE, "Bob", "a"));

    private static final List<String> REPLICAS = List.of("a", "b", "c");
    private static final int RANDOM_STEPS = 10;

    private Workload() {}

    /** What can happen at a replica. */
    public enum Action {
        /** A client reads. */
        READ,
        /** A client writes a new value, with the context of its last read or answer. */
        WRITE,
        /** The state of another replica arrives. */
        MERGE,
        /** That state is sent now, and arrives at the very end of the run. */
        MERGE_LATE,
        DELETE,
        /** A new object merges the state of the old one. */
        RESTART,
        /** From now on, no replica merges a state that its {@code compare} calls old. */
        COMPARE
    }

    /**
     * Each step makes sense after any others, so a failing run can be shrunk.
     *
     * @param from the client, or the replica that sends its state
     */
    public record Step(Action action, String from, String replica) {}

    /** The same workloads for all guarantees of a grade. */
    public static Arbitrary<List<Step>> any() {
        return Scripts.of("versions workload", Workload::write);
    }

    private static List<Step> write(Draw draw) {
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

    /** Bob goes on from an answer, and is never shown Ann's value. */
    private static List<Step> withoutReading(String here) {
        return List.of(new Step(WRITE, "Ann", here), new Step(WRITE, "Bob", here), new Step(WRITE, "Bob", here));
    }
}
