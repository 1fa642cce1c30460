package gossipkit.tests.versions.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * A generated step of a {@link History}.
 *
 * @param action what happens
 * @param replica where
 * @param client who asks for it, if a client does
 * @param from where a state comes from, if one does
 */
public record Step(Action action, String replica, int client, String from) implements Simplifiable<Step> {

    private static final List<String> TAME_REPLICAS = List.of("a", "b", "c");
    private static final int CLIENTS = 2;
    private static final int LENGTH_MAX = 20;

    /** Clients from this number on go on from the answers that they get. The others have seen only what they read. */
    private static final int GOING_ON = 100;

    /** The clients of histories that all checks share. */
    private static final List<Integer> SHARED_CLIENTS = List.of(3, 4, GOING_ON + 3, GOING_ON + 4);

    /** The lowest count of a large step: a lower one would be taken for a tame client. */
    private static final int FEW = CLIENTS + 1;

    private static final int FIRST_OF_MANY = 10;
    private static final List<Long> MANY_EVENTS = Stream.concat(Awkward.NUMBERS.stream(), Stream.of((1L << 62) - 1_000))
            .toList();

    /** What can happen. */
    public enum Action {
        /** A client reads, and from now on has seen what it was told. */
        READ(3),
        /** A client writes a new value. */
        WRITE(3),
        /** A client writes the value {@code 01}, which others may have written too. */
        WRITE_SAME(3),
        /** A client deletes what it has seen. */
        DELETE(6),
        /** A state arrives. */
        MERGE(4),
        /** The state that the other one told last, to whomever it was, arrives late or once more. */
        MERGE_OLD(4),
        /** The process ends, and a new one merges what was saved. */
        RESTART(7),
        /** The same, but the disk is lost: the new one merges the state of another replica. */
        LOSE_DISK(7),
        /** A client writes an awkward value. */
        WRITE_ODD(3),
        /** A client writes that has seen all that is here, and a great many events of an earlier life of this replica. */
        WRITE_AFTER_MANY(7),
        /** As a restart, but an old state and that of another replica arrive before what was saved. */
        RESTART_IN_STEPS(7),
        /** As a restart, but nothing arrives. A client that has seen all writes or deletes. */
        RESTART_EMPTY(7),
        /** A client reads, and has seen that together with what it had seen before. */
        READ_MORE(3),
        /** A client starts again, and has seen nothing. */
        FORGET(3),
        /** What a client has seen is compared with what the other replica knows. */
        COMPARE(1),
        /** As MERGE_OLD, for the state that the other one told {@code client} states earlier. */
        MERGE_OLDER(4),
        /** A state arrives with {@code client} values of one replica. */
        MERGE_MANY_VALUES(4),
        /** A state arrives with a value of each of {@code client} replicas. */
        MERGE_MANY_REPLICAS(4);

        private final int task;

        Action(int task) {
            this.task = task;
        }

        /** The task in which a register learns it. */
        int task() {
            return task;
        }

        boolean isLarge() {
            return this == MERGE_MANY_VALUES || this == MERGE_MANY_REPLICAS;
        }
    }

    @Override
    public List<Step> simpler() {
        return switch (action) {
            case WRITE_SAME, WRITE_ODD -> List.of(as(Action.WRITE, client));
            case WRITE_AFTER_MANY ->
                Stream.concat(Stream.of(as(Action.WRITE, SHARED_CLIENTS.get(0))), lower(FIRST_OF_MANY))
                        .toList();
            case READ_MORE -> List.of(as(Action.READ, client));
            case MERGE_OLD -> List.of(as(Action.MERGE, client));
            case MERGE_OLDER -> List.of(as(Action.MERGE, client), as(Action.MERGE_OLD, client));
            case RESTART_IN_STEPS -> List.of(as(Action.RESTART, client));
            case MERGE_MANY_VALUES, MERGE_MANY_REPLICAS -> lower(FEW).toList();
            default -> List.of();
        };
    }

    private Step as(Action other, int otherClient) {
        return new Step(other, replica, otherClient, from);
    }

    private Stream<Step> lower(int lowest) {
        return Tame.below(client, lowest).stream().map(number -> as(action, number.intValue()));
    }

    @Override
    public List<UnaryOperator<Step>> tamings() {
        return Stream.of(replica, from)
                .flatMap(name -> Tame.renamings(name, TAME_REPLICAS, Step::renamed).stream())
                .toList();
    }

    private Step renamed(UnaryOperator<String> names) {
        return new Step(action, names.apply(replica), client, names.apply(from));
    }

    @Override
    public Optional<String> awkward() {
        return switch (action) {
            case WRITE_ODD -> Optional.of("an unusual value in a write");
            case WRITE_AFTER_MANY -> Optional.of("a client that has seen " + manyEvents() + " events of the replica");
            case MERGE_MANY_VALUES ->
                Optional.of("a state with " + client + " values").filter(any -> client > FEW);
            case MERGE_MANY_REPLICAS ->
                Optional.of("a state with " + client + " replicas").filter(any -> client > FEW);
            default -> Tame.unlessTame("replica", replica, TAME_REPLICAS);
        };
    }

    boolean goesOn() {
        return client >= GOING_ON;
    }

    /** How many events of an earlier life the client of WRITE_AFTER_MANY has seen. */
    long manyEvents() {
        return MANY_EVENTS.get(client - FIRST_OF_MANY) - 1;
    }

    /** The same steps, with tame clients that go on from answers. */
    static List<Step> goingOn(List<Step> steps) {
        return steps.stream()
                .map(step -> step.client() > CLIENTS
                        ? step
                        : new Step(step.action(), step.replica(), GOING_ON + step.client(), step.from()))
                .toList();
    }

    /**
     * As {@link Scripts#growing}. All but the tame histories are the same for all checks.
     *
     * @param replicas where the tame ones happen
     * @param actions what can happen in them
     */
    public static Arbitrary<List<Step>> histories(List<String> replicas, Action... actions) {
        return Scripts.growing("versions", tame(replicas, actions), Step::awkwardHistory, Step::large);
    }

    /** Only awkward histories. */
    public static Arbitrary<List<Step>> mixed() {
        return Scripts.of("versions mixed", Step::awkwardHistory);
    }

    private static List<Step> awkwardHistory(Draw draw) {
        if (draw.number() % 6 == 5) {
            return runningTogether(draw);
        }
        return draw.number() % 18 == 0
                ? inLockstep(draw)
                : any(draw, draw.names(draw.of(2, 3, 3, 4)), draw.between(35, 65));
    }

    /** Two replicas do the same in each round. Successive states are then alike in size, and some in their hash codes. */
    private static List<Step> inLockstep(Draw draw) {
        Action action = draw.number() % 36 == 0 ? Action.DELETE : Action.WRITE_SAME;
        int client = SHARED_CLIENTS.get(0);
        List<Step> steps = new ArrayList<>();
        for (int round = 0; round < 4; round++) {
            steps.addAll(List.of(
                    new Step(action, "a", client, "a"),
                    new Step(action, "b", client, "b"),
                    new Step(Action.MERGE, "a", client, "b"),
                    new Step(Action.MERGE, "c", client, "a"),
                    new Step(Action.READ, "c", client, "c")));
        }
        steps.addAll(any(draw, List.of("a", "b", "c"), LENGTH_MAX));
        return steps;
    }

    /** The events of different replicas have names that read alike. */
    private static List<Step> runningTogether(Draw draw) {
        List<String> replicas = Awkward.RUNNING_TOGETHER;
        Step overwrite = new Step(Action.WRITE, replicas.get(0), SHARED_CLIENTS.get(2), replicas.get(0));
        List<Step> steps = new ArrayList<>(Collections.nCopies(Awkward.RUNNING_TOGETHER_LEAD, overwrite));
        for (int round = 0; round < 3; round++) {
            int client = draw.of(SHARED_CLIENTS);
            for (String replica : replicas) {
                steps.add(new Step(Action.READ, draw.of(replicas), client, replica));
                steps.add(new Step(Action.WRITE, replica, client, replica));
                steps.addAll(draw.steps(2, () -> new Step(Action.MERGE, draw.of(replicas), client, replica)));
            }
        }
        steps.addAll(any(draw, replicas, LENGTH_MAX / 2));
        return steps;
    }

    /** It ends with a merge, so that states are compared in it. */
    private static List<Step> any(Draw draw, List<String> replicas, int length) {
        List<Action> mix = new ArrayList<>(draw.mix(List.of(
                Action.WRITE,
                Action.WRITE_SAME,
                Action.WRITE_ODD,
                Action.DELETE,
                Action.READ,
                Action.READ,
                Action.READ_MORE,
                Action.MERGE,
                Action.MERGE,
                Action.MERGE_OLD,
                Action.MERGE_OLDER)));
        mix.addAll(List.of(Action.FORGET, Action.COMPARE, Action.COMPARE));
        Stream.of(
                        Action.RESTART,
                        Action.RESTART_IN_STEPS,
                        Action.RESTART_EMPTY,
                        Action.LOSE_DISK,
                        Action.WRITE_AFTER_MANY)
                .filter(action -> draw.oneIn(2))
                .forEach(mix::add);
        List<String> places = draw.mix(replicas);
        List<Integer> clients = draw.mix(SHARED_CLIENTS);
        List<Step> steps = draw.steps(length, () -> {
            Action action = draw.of(mix);
            int client = action == Action.WRITE_AFTER_MANY
                    ? FIRST_OF_MANY + draw.below(MANY_EVENTS.size())
                    : draw.of(clients);
            return new Step(action, draw.of(places), client, draw.of(replicas));
        });
        steps.add(new Step(Action.MERGE, replicas.get(0), SHARED_CLIENTS.get(0), replicas.get(1)));
        return steps;
    }

    /** A long life, or a great many values: written here, or at one other replica, or each at its own. */
    private static List<Step> large(Draw draw) {
        if (draw.number() == 0) {
            return any(draw, List.of("a", "b", "c"), 2 * Awkward.MANY);
        }
        int client = SHARED_CLIENTS.get(0);
        Action many = draw.number() == 1 ? Action.MERGE_MANY_VALUES : Action.MERGE_MANY_REPLICAS;
        List<Step> steps = new ArrayList<>(
                draw.number() == 3
                        ? Collections.nCopies(Awkward.MANY, new Step(Action.WRITE, "a", client, "a"))
                        : List.of(new Step(many, "a", Collections.max(Awkward.SIZES), "a")));
        steps.add(new Step(Action.WRITE, "a", client, "a"));
        steps.add(new Step(Action.MERGE, "b", client, "a"));
        steps.add(new Step(Action.READ, "b", client, "b"));
        steps.add(new Step(Action.WRITE, "c", client, "c"));
        steps.add(new Step(Action.DELETE, "b", client, "b"));
        steps.add(new Step(Action.MERGE, "a", client, "c"));
        steps.addAll(any(draw, List.of("a", "b"), 4));
        return steps;
    }

    private static Arbitrary<List<Step>> tame(List<String> replicas, Action... actions) {
        Arbitrary<Step> step = Combinators.combine(
                        Arbitraries.of(actions),
                        Arbitraries.of(replicas),
                        Arbitraries.integers().between(1, CLIENTS),
                        Arbitraries.of(replicas))
                .as(Step::new);
        return Scripts.uniform(step, LENGTH_MAX);
    }
}
