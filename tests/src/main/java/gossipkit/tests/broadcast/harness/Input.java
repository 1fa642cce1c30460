package gossipkit.tests.broadcast.harness;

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
 * @param kind what happens
 * @param peer who does it, if a peer does
 * @param message the number of the message that it is about; 0 for the last one of the member itself
 * @param millis how long it takes, if time passes
 */
public record Input(Kind kind, int peer, int message, int millis) {

    private static final int PEER_MAX = 4;
    private static final int MESSAGE_MAX = 3;
    private static final int LENGTH_MAX = 30;

    /** What can happen. */
    public enum Kind {
        /** The application says something. */
        BROADCAST,
        /** A peer sends a message with its payload. */
        GOSSIP,
        /** A peer wants ids only. */
        PRUNE,
        /** Time passes. */
        PASS,
        /** A peer announces a message. */
        I_HAVE,
        /** A peer asks for a message. */
        GRAFT,
        /** A peer comes up. */
        UP,
        /** A peer goes down. */
        DOWN,
        /** A peer announces all messages from the first to that one. */
        I_HAVE_ALL,
        /** From the start, the three waits are those of {@link History#DELAYS} at the place {@code message}. */
        DELAYS,
        /** From the start, so many messages are remembered. */
        MEMORY
    }

    /** Histories with steps of those kinds, as {@link Scripts#growing}. */
    public static Arbitrary<List<Input>> histories(Kind... kinds) {
        List<Kind> all = new ArrayList<>(List.of(kinds));
        if (all.contains(Kind.I_HAVE)) {
            all.add(Kind.I_HAVE_ALL);
        }
        return Scripts.growing("broadcast " + all, tame(kinds), draw -> awkward(draw, all), draw -> large(draw, all));
    }

    private static List<Input> awkward(Draw draw, List<Kind> kinds) {
        List<Input> inputs = new ArrayList<>();
        inputs.add(new Input(Kind.DELAYS, 2, draw.below(History.DELAYS.size()), 0));
        inputs.add(new Input(Kind.MEMORY, 2, draw.of(1, 3), 0));
        int first = 1 + draw.number() % (Messages.AWKWARD_MAX - 2);
        inputs.addAll(any(draw, kinds, LENGTH_MAX, PEER_MAX, first, first + 2));
        return inputs;
    }

    /** A long life; many messages at once; or many peers, of which every second one is lazy. */
    private static List<Input> large(Draw draw, List<Kind> kinds) {
        List<Input> inputs = new ArrayList<>(List.of(new Input(Kind.MEMORY, 2, Awkward.MANY / 2, 0)));
        if (draw.number() == 0) {
            inputs.addAll(any(draw, kinds, Awkward.MANY, PEER_MAX, 1, Awkward.MANY));
            return inputs;
        }
        int peers = draw.number() == 1 ? PEER_MAX : Awkward.SIZES.get(2);
        int messages = draw.number() == 1 ? Awkward.MANY : 2;
        for (int peer = 2; peer <= peers && kinds.contains(Kind.PRUNE); peer += 2) {
            inputs.add(new Input(Kind.PRUNE, peer, 0, 0));
        }
        for (int peer = 2; peer <= peers && kinds.contains(Kind.I_HAVE); peer += 2) {
            inputs.add(new Input(Kind.I_HAVE_ALL, peer, 2 + messages, 0));
        }
        for (int message = 1; message <= messages; message++) {
            inputs.add(new Input(Kind.GOSSIP, 3, message, 0));
        }
        if (kinds.contains(Kind.PASS)) {
            inputs.add(new Input(Kind.PASS, 2, 0, peers * 200));
        }
        inputs.addAll(any(draw, kinds, LENGTH_MAX, peers, 1, messages));
        return inputs;
    }

    private static List<Input> any(Draw draw, List<Kind> kinds, int length, int lastPeer, int first, int last) {
        List<Kind> mix = draw.mix(kinds);
        return draw.steps(length, () -> {
            Kind kind = draw.of(mix);
            int message = draw.oneIn(5) ? 0 : draw.between(first, last);
            return new Input(
                    kind,
                    draw.between(2, lastPeer),
                    kind == Kind.I_HAVE_ALL ? draw.between(2, Messages.AWKWARD_MAX) : message,
                    draw.of(1, 20, 49, 50, 130, 200, 500, 1_100));
        });
    }

    private static Arbitrary<List<Input>> tame(Kind... kinds) {
        return Combinators.combine(
                        Arbitraries.of(kinds),
                        Arbitraries.integers().between(2, PEER_MAX),
                        Arbitraries.integers().between(0, MESSAGE_MAX),
                        Arbitraries.of(50, 200, 500, 20, 130))
                .as(Input::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(LENGTH_MAX)
                .withSizeDistribution(RandomDistribution.uniform());
    }
}
