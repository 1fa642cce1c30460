package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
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
    static final int MESSAGE_MAX = 3;
    private static final int LENGTH_MAX = 30;

    /** A memory that an awkward history seldom fills. */
    private static final int ROOMY = 50;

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
        /** From the start, the peers have the addresses of {@link OddAddresses#CHOICES} at the place {@code message}. */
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
        return Scripts.growing("broadcast", tame(kinds), Input::awkwardOnes, Input::large);
    }

    /** Only awkward histories. */
    public static Arbitrary<List<Input>> mixed() {
        return Scripts.of("broadcast mixed", Input::awkwardOnes);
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
        return new TamerInputs(this).simpler();
    }

    @Override
    public List<Input> parts() {
        return new TamerInputs(this).parts();
    }

    @Override
    public List<UnaryOperator<Input>> tamings() {
        return new TamerInputs(this).tamings();
    }

    @Override
    public Optional<String> awkward() {
        return new TamerInputs(this).awkward();
    }

    /** Those from the first to its own. */
    List<Gossip> messages() {
        return IntStream.rangeClosed(1, message).mapToObj(Messages::ofHistory).toList();
    }

    private static Input setting(Kind kind, int choice) {
        return new Input(kind, 2, choice, 0);
    }

    private static List<Input> awkwardOnes(Draw draw) {
        int delays = draw.below(History.DELAYS.size());
        List<Input> inputs = new ArrayList<>();
        inputs.add(setting(Kind.DELAYS, delays));
        int memory = draw.of(1, 2, 3, 4, ROOMY, ROOMY, ROOMY);
        inputs.add(setting(Kind.MEMORY, memory));
        if (draw.oneIn(2)) {
            inputs.add(setting(Kind.ADDRESSES, draw.below(OddAddresses.CHOICES.size())));
        }
        int first = 1 + draw.number() % (Messages.AWKWARD_MAX - 1);
        Episodes episodes = new Episodes(draw, History.DELAYS.get(delays).get(1));
        if (draw.number() % 3 == 0) {
            inputs.addAll(episodes.secondSearch(first));
        }
        inputs.addAll(any(draw, draw.between(45, 75) - inputs.size(), History.DELAYS.get(delays), first));
        if (draw.number() % 3 == 1 && memory < ROOMY) {
            int unused = inputs.stream().mapToInt(Input::message).max().orElseThrow() + 1;
            inputs.addAll(episodes.searchAfterForgetting(unused, memory));
        }
        return inputs;
    }

    /**
     * Messages are new for a short time only, so the few that the steps are about move on during the run.
     *
     * @param delays time passes in steps that let these waits overlap
     */
    private static List<Input> any(Draw draw, int length, List<Integer> delays, int first) {
        List<Kind> mix = new ArrayList<>(draw.mix(List.of(
                Kind.BROADCAST, Kind.GOSSIP, Kind.GOSSIP, Kind.PRUNE, Kind.PRUNE, Kind.GRAFT, Kind.UP, Kind.DOWN)));
        mix.addAll(draw.mix(List.of(Kind.I_HAVE, Kind.I_HAVE, Kind.I_HAVE, Kind.PASS, Kind.PASS, Kind.PASS)));
        mix.addAll(List.of(Kind.UP, draw.oneIn(3) ? Kind.I_HAVE_ALL : Kind.UNKNOWN_TIMER));
        List<Integer> peers =
                draw.mix(IntStream.rangeClosed(2, PEER_MAX).boxed().toList());
        int stepsPerMessage = draw.of(4, 7, 12);
        List<Input> inputs = new ArrayList<>();
        while (inputs.size() < length) {
            Kind kind = draw.of(mix);
            int message = first + inputs.size() / stepsPerMessage + draw.below(3) + (kind == Kind.I_HAVE ? 1 : 0);
            boolean rare = draw.oneIn(8);
            int odd = (kind == Kind.UP || kind == Kind.DOWN) && draw.oneIn(2) ? Member.SELF : History.STRANGER;
            inputs.add(new Input(
                    kind,
                    rare ? odd : draw.of(peers),
                    kind != Kind.I_HAVE_ALL && draw.oneIn(8) ? 0 : message,
                    Math.max(1, draw.of(delays) / draw.of(1, 1, 2, 3))));
        }
        return inputs;
    }

    /** Many messages that come, many that are missing, many peers of which every second one is lazy, or a long life. */
    private static List<Input> large(Draw draw) {
        int many = Collections.max(Awkward.SIZES);
        int half = Awkward.MANY / 2;
        List<Input> inputs = new ArrayList<>(List.of(setting(Kind.MEMORY, draw.number() == 3 ? half : many - 2)));
        switch (draw.number()) {
            case 0 -> {
                inputs.add(new Input(Kind.PRUNE, 3, 0, 0));
                inputs.add(new Input(Kind.GOSSIP_ALL, 2, many, 0));
                inputs.add(new Input(Kind.PASS, 2, 0, 50));
                IntStream.of(3, 2, half, many).forEach(message -> inputs.add(new Input(Kind.GRAFT, 3, message, 0)));
                IntStream.of(3, 2, 3).forEach(message -> inputs.add(new Input(Kind.GOSSIP, 3, message, 0)));
            }
            case 1 -> {
                inputs.add(new Input(Kind.I_HAVE_ALL, 2, many, 0));
                inputs.add(new Input(Kind.PASS, 2, 0, 500));
            }
            case 2 -> {
                for (int peer = 2; peer <= Awkward.MANY + 1; peer += 2) {
                    inputs.add(new Input(Kind.PRUNE, peer, 0, 0));
                    inputs.add(new Input(Kind.I_HAVE, peer, 2, 0));
                }
                inputs.add(new Input(Kind.GOSSIP, Awkward.MANY + 1, 1, 0));
                inputs.add(new Input(Kind.PASS, 2, 0, 200 * (half + 3)));
            }
            default -> inputs.addAll(any(draw, 2 * Awkward.MANY, History.DELAYS.get(0), 1));
        }
        return inputs;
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
