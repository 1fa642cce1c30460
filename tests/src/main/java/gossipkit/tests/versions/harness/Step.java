package gossipkit.tests.versions.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;

/**
 * A generated step of a {@link History}.
 *
 * @param action what happens
 * @param replica where
 * @param client who asks for it, if a client does
 * @param from where a state comes from, if one does
 */
public record Step(Action action, String replica, int client, String from) {

    private static final int CLIENTS = 2;
    private static final int LENGTH_MAX = 40;

    /** What can happen. */
    public enum Action {
        /** A client reads, and from now on has seen what it was told. */
        READ,
        /** A client writes a new value. */
        WRITE,
        /** A client writes the value {@code 01}, which others may have written too. */
        WRITE_SAME,
        /** A client deletes what it has seen. */
        DELETE,
        /** A state arrives. */
        MERGE,
        /** The state that the other one told last, to whomever it was, arrives late or once more. */
        MERGE_OLD,
        /** The process ends, and a new one merges what was saved. */
        RESTART,
        /** The same, but the disk is lost: the new one merges the state of another replica. */
        LOSE_DISK,
        /** A client writes no bytes at all. */
        WRITE_EMPTY,
        /** A client writes that has seen all that is here, and a great many events of an earlier life of this replica. */
        WRITE_AFTER_MANY,
        /** As a restart, but the state of another replica arrives before what was saved. */
        RESTART_IN_STEPS
    }

    /**
     * Histories with those actions, as {@link Scripts#growing}.
     *
     * @param replicas where they happen
     * @param actions what can happen
     */
    public static Arbitrary<List<Step>> histories(List<String> replicas, Action... actions) {
        List<Action> all = new ArrayList<>(List.of(actions));
        all.addAll(List.of(Action.WRITE_EMPTY, Action.WRITE_AFTER_MANY));
        if (all.contains(Action.RESTART)) {
            all.add(Action.RESTART_IN_STEPS);
        }
        return Scripts.growing(
                "versions " + all,
                tame(replicas, actions),
                draw -> any(draw, draw.names(replicas.size()), all, LENGTH_MAX / 2),
                draw -> large(draw, replicas, all));
    }

    private static List<Step> any(Draw draw, List<String> replicas, List<Action> actions, int length) {
        List<Action> mix = draw.mix(actions);
        return draw.steps(length, () -> {
            Action action = draw.of(mix);
            int client =
                    action == Action.WRITE_AFTER_MANY ? draw.below(Awkward.NUMBERS.size()) : draw.between(1, CLIENTS);
            return new Step(action, draw.of(replicas), client, draw.of(replicas));
        });
    }

    /** A long life; or many clients that know nothing of each other, at one replica or each at its own. */
    private static List<Step> large(Draw draw, List<String> replicas, List<Action> actions) {
        if (draw.number() == 0) {
            return any(draw, replicas, actions, Awkward.MANY / 2);
        }
        String home = replicas.get(0);
        boolean manyReplicas = draw.number() == 1 && actions.contains(Action.MERGE);
        List<Step> steps = new ArrayList<>();
        for (int client = 1; client <= Awkward.MANY; client++) {
            String replica = manyReplicas ? "r" + client : home;
            steps.add(new Step(Action.WRITE, replica, client, home));
            if (manyReplicas) {
                steps.add(new Step(Action.MERGE, home, client, replica));
            }
        }
        steps.addAll(any(draw, replicas, actions, LENGTH_MAX / 2));
        return steps;
    }

    private static Arbitrary<List<Step>> tame(List<String> replicas, Action... actions) {
        return Combinators.combine(
                        Arbitraries.of(actions),
                        Arbitraries.of(replicas),
                        Arbitraries.integers().between(1, CLIENTS),
                        Arbitraries.of(replicas))
                .as(Step::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(LENGTH_MAX)
                .withSizeDistribution(RandomDistribution.uniform());
    }
}
