package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;

/**
 * A generated step of a conversation between ann, who is under test, and her peers.
 *
 * @param kind what happens
 * @param peer the number of the peer that says it; in a tick, of the last one that can be reached
 * @param first the number of the first rumour that it is about
 * @param last the number of the last one; if that is lower, only the first
 */
public record Step(Kind kind, int peer, int first, int last) {

    /** Every rule can be broken in a few steps, and a short run is easier to read. */
    private static final int LENGTH_MAX = 12;

    /** What can happen. */
    public enum Kind {
        /** A peer tells rumours. */
        PUSH,
        /** The application of ann has news. */
        PUBLISH,
        /** A tick. */
        TICK,
        /** A tick while nobody can be reached. */
        LONELY_TICK,
        /** A peer says that it knew rumours. */
        KNOWN,
        /** A peer that holds rumours asks for others. */
        PULL,
        /** Almost a second passes. */
        WAIT
    }

    /** Up to twelve steps in which those kinds of things happen, about rumours that last. */
    public static Arbitrary<List<Step>> conversations(Kind... kinds) {
        return conversations(Conversation.LASTING, kinds);
    }

    /** The same, and some of the rumours end on the way. */
    public static Arbitrary<List<Step>> withEnds(Kind... kinds) {
        return conversations(Conversation.TAME, kinds);
    }

    /** Conversations in which everything happens, as {@link Scripts#growing}. */
    public static Arbitrary<List<Step>> growing() {
        int odd = Conversation.RUMOURS.size() - Awkward.MANY;
        return Scripts.growing(
                "rumour",
                withEnds(Kind.values()),
                draw -> {
                    int first = draw.oneIn(2) ? Conversation.LASTING : draw.below(odd);
                    return any(draw, 2 * LENGTH_MAX, Values.PEERS.size() + 2, first, first + 5);
                },
                draw -> switch (draw.number()) {
                    case 0 -> any(draw, Awkward.MANY, Values.PEERS.size(), 0, odd);
                    case 1 -> any(draw, 4 * LENGTH_MAX, Conversation.PEERS.size(), 0, odd);
                    default -> {
                        List<Step> steps = any(draw, 4 * LENGTH_MAX, Values.PEERS.size(), 0, odd + Awkward.MANY - 1);
                        steps.add(0, new Step(Kind.PUSH, 0, 0, odd + Awkward.MANY - 1));
                        yield steps;
                    }
                });
    }

    private static List<Step> any(Draw draw, int length, int peers, int first, int last) {
        List<Kind> mix = draw.mix(List.of(Kind.values()));
        return draw.steps(
                length,
                () -> new Step(draw.of(mix), draw.below(peers), draw.between(first, last), draw.between(first, last)));
    }

    private static Arbitrary<List<Step>> conversations(int rumourCount, Kind... kinds) {
        Arbitrary<Integer> rumours = Arbitraries.integers().between(0, rumourCount - 1);
        return Combinators.combine(
                        Arbitraries.of(kinds),
                        Arbitraries.integers().between(0, Values.PEERS.size() - 1),
                        rumours,
                        rumours)
                .as(Step::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(LENGTH_MAX)
                .withSizeDistribution(RandomDistribution.uniform());
    }

    Address from() {
        return Conversation.PEERS.get(peer);
    }

    List<Address> reachable() {
        return Conversation.PEERS.subList(0, peer + 1);
    }

    Rumour[] rumours() {
        return Conversation.RUMOURS.subList(first, Math.max(first, last) + 1).toArray(Rumour[]::new);
    }
}
