package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * A generated step of a {@link History}.
 *
 * @param kind what happens
 * @param peer who does it, if a peer does
 * @param message the number of the message that it is about; 0 for the last one of the member itself
 * @param millis how long it takes, if time passes
 */
public record Input(Kind kind, int peer, int message, int millis) implements Simplifiable<Input> {

    static final int PEER_MAX = 4;
    private static final int MESSAGE_MAX = 3;
    private static final int LENGTH_MAX = 30;

    private static final Set<Kind> ABOUT_ONE = Set.of(Kind.GOSSIP, Kind.I_HAVE, Kind.GRAFT);
    private static final Set<Kind> ABOUT_ALL = Set.of(Kind.GOSSIP_ALL, Kind.I_HAVE_ALL);
    private static final int FIRST_PEER = 2;

    /** What can happen. */
    public enum Kind {
        /** The application says something. */
        BROADCAST(1),
        /** A peer sends a message with its payload. */
        GOSSIP(1),
        /** A peer wants ids only. */
        PRUNE(2),
        /** Time passes. */
        PASS(3),
        /** A peer announces a message. */
        I_HAVE(4),
        /** A peer asks for a message. */
        GRAFT(4),
        /** A peer comes up. */
        UP(5),
        /** A peer goes down. */
        DOWN(5),
        /** A peer announces all messages from the first to that one. */
        I_HAVE_ALL(4),
        /** From the start, the three waits are those of {@link History#DELAYS} at the place {@code message}. */
        DELAYS(1),
        /** From the start, so many messages are remembered. */
        MEMORY(1),
        /** From the start, the peers have the addresses of {@link AddressMappingMember#CHOICES} at the place {@code message}. */
        ADDRESSES(1),
        /** A peer sends all messages from the first to that one. */
        GOSSIP_ALL(1),
        /** A timer runs out that the member has never set. */
        UNKNOWN_TIMER(3);

        private final int task;

        Kind(int task) {
            this.task = task;
        }

        /** The task in which the member learns to handle it. */
        int task() {
            return task;
        }
    }

    /** As {@link Scripts#growing}: the tame histories have steps of those kinds, the others are the same for all checks. */
    public static Arbitrary<List<Input>> histories(Kind... kinds) {
        return Scripts.growing("broadcast", tame(kinds), AwkwardRuns::awkward, AwkwardRuns::large);
    }

    /** Only awkward histories. */
    public static Arbitrary<List<Input>> mixed() {
        return Scripts.of("broadcast mixed", AwkwardRuns::awkward);
    }

    /** Those settings, unless steps choose others. */
    static BroadcastSettings settings(BroadcastSettings given, List<Input> inputs) {
        int memory = choice(Kind.MEMORY, inputs).orElse(given.maxRemembered());
        return choice(Kind.DELAYS, inputs)
                .map(place -> History.DELAYS.get(place).stream()
                        .map(Duration::ofMillis)
                        .toList())
                .map(delays -> new BroadcastSettings(delays.get(0), delays.get(1), delays.get(2), memory))
                .orElse(given.withMaxRemembered(memory));
    }

    static Optional<Integer> choice(Kind setting, List<Input> inputs) {
        return inputs.stream()
                .filter(input -> input.kind() == setting)
                .map(Input::message)
                .findFirst();
    }

    /** The steps without what that rule is about: for P2 and P3 all are peers, and for M1 nothing is forgotten. */
    static List<Input> withoutOccasionFor(String rule, List<Input> inputs) {
        boolean aboutPeers = rule.equals("P2") || rule.equals("P3");
        List<Input> control = new ArrayList<>(inputs);
        control.removeIf(input -> aboutPeers && input.kind() == Kind.DOWN);
        Input first = aboutPeers
                ? new Input(Kind.UP, History.STRANGER, 0, 0)
                : setting(Kind.MEMORY, BroadcastSettings.defaults().maxRemembered());
        if ((aboutPeers || rule.equals("M1"))
                && !control.subList(0, Math.min(2, control.size())).contains(first)) {
            control.add(0, first);
        }
        return control;
    }

    @Override
    public List<Input> simpler() {
        List<Input> inputs = new ArrayList<>();
        if (kind == Kind.PASS) {
            Tame.fewer(millis, 1).forEach(less -> inputs.add(new Input(Kind.PASS, peer, 0, less)));
        } else if (kind == Kind.GOSSIP) {
            // A duplicate that only serves to make its sender lazy.
            inputs.add(new Input(Kind.PRUNE, peer, 0, 0));
        } else if (kind == Kind.I_HAVE_ALL) {
            inputs.add(new Input(Kind.I_HAVE, peer, message, 0));
        }
        if (kind == Kind.MEMORY || ABOUT_ONE.contains(kind) || ABOUT_ALL.contains(kind)) {
            Tame.fewer(message, 1).forEach(lower -> inputs.add(withMessage(lower)));
        }
        Tame.fewer(peer, FIRST_PEER).forEach(lower -> inputs.add(withPeer(lower)));
        return inputs;
    }

    @Override
    public List<Input> parts() {
        return IntStream.rangeClosed(1, kind == Kind.GOSSIP_ALL ? message : 0)
                .mapToObj(each -> new Input(Kind.GOSSIP, peer, each, 0))
                .toList();
    }

    @Override
    public List<UnaryOperator<Input>> tamings() {
        List<UnaryOperator<Input>> tamings = new ArrayList<>();
        if (ABOUT_ONE.contains(kind) && (message == 0 || message > MESSAGE_MAX)) {
            IntStream.rangeClosed(1, MESSAGE_MAX)
                    .forEach(tame -> tamings.add(other -> ABOUT_ONE.contains(other.kind()) && other.message() == message
                            ? other.withMessage(tame)
                            : other));
        }
        if (peer > PEER_MAX) {
            IntStream.rangeClosed(FIRST_PEER, PEER_MAX)
                    .forEach(tame -> tamings.add(other -> other.peer() == peer ? other.withPeer(tame) : other));
        }
        return tamings;
    }

    private Input withMessage(int other) {
        return new Input(kind, peer, other, millis);
    }

    private Input withPeer(int other) {
        return new Input(kind, other, message, millis);
    }

    @Override
    public Optional<String> awkward() {
        if (peer > History.STRANGER) {
            return Optional.of("the peer node" + peer);
        } else if (ABOUT_ONE.contains(kind) && message > MESSAGE_MAX) {
            Gossip gossip = Messages.ofHistory(message);
            return Optional.of("the message " + gossip.id() + " (payload: "
                    + gossip.payload().size() + " bytes)");
        } else if (ABOUT_ALL.contains(kind) && message > MESSAGE_MAX) {
            return Optional.of(message + " messages");
        }
        return switch (kind) {
            case MEMORY -> Optional.of("maxRemembered " + message);
            case ADDRESSES -> Optional.of("the addresses " + AddressMappingMember.CHOICES.get(message));
            case DELAYS ->
                Optional.of("announceDelay %s ms, graftTimeout %s ms and retryTimeout %s ms"
                        .formatted(History.DELAYS.get(message).toArray()));
            default -> Optional.empty();
        };
    }

    /** Those from the first to its own. */
    List<Gossip> messages() {
        return IntStream.rangeClosed(1, message).mapToObj(Messages::ofHistory).toList();
    }

    static Input setting(Kind kind, int choice) {
        return new Input(kind, 2, choice, 0);
    }

    private static Arbitrary<List<Input>> tame(Kind... kinds) {
        Arbitrary<Input> input = Combinators.combine(
                        Arbitraries.of(kinds),
                        Arbitraries.integers().between(2, PEER_MAX),
                        Arbitraries.integers().between(0, MESSAGE_MAX),
                        Arbitraries.of(50, 200, 500, 20, 130))
                .as(Input::new);
        return Scripts.uniform(input, LENGTH_MAX);
    }
}
