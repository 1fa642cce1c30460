package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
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
 * A generated step of a conversation between ann, who is under test, and her peers.
 *
 * @param kind what happens
 * @param peer the number of the peer that says it; in a tick, of the last one that can be reached
 * @param first the number of the first rumour that it is about
 * @param last the number of the last one; if that is lower, only the first
 */
public record Step(Kind kind, int peer, int first, int last) implements Simplifiable<Step> {

    /** Every rule can be broken in a few steps, and a short run is easier to read. */
    private static final int LENGTH_MAX = 12;

    /** So many rumours, and so many peers, occur in an awkward conversation. */
    static final int FEW = 6;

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
        WAIT,
        /** As PUSH, for any few rumours: each bit of {@code last} selects one from {@code first} on. */
        PUSH_SOME,
        /** The same for KNOWN. */
        KNOWN_SOME,
        /** The same for PULL. */
        PULL_SOME,
        /** A tick with any few peers, selected in the same way. */
        TICK_SOME,
        /** As many ticks as {@code last} says. */
        TICKS,
        /** As many Knowns of the first rumour as {@code last} says. */
        KNOWNS,
        /** From the start, the setting at the place {@code peer} has the value {@code first}. */
        SETTING
    }

    /** Up to twelve steps in which those kinds of things happen, about rumours that last. */
    public static Arbitrary<List<Step>> conversations(Kind... kinds) {
        return conversations(Samples.LASTING, Values.PEERS.size(), LENGTH_MAX, kinds);
    }

    /** Longer ones with two rumours and two peers, in which the same thing happens to a rumour again and again. */
    public static Arbitrary<List<Step>> repetitive(Kind... kinds) {
        return conversations(2, 2, 2 * LENGTH_MAX, kinds);
    }

    /** As {@link #conversations}, and some of the rumours end on the way. */
    public static Arbitrary<List<Step>> withEnds(Kind... kinds) {
        return conversations(Samples.TAME, Values.PEERS.size(), LENGTH_MAX, kinds);
    }

    /** Conversations in which everything happens, as {@link Scripts#growing}. */
    public static Arbitrary<List<Step>> growing() {
        Arbitrary<List<Step>> tame =
                withEnds(Kind.PUSH, Kind.PUBLISH, Kind.TICK, Kind.LONELY_TICK, Kind.KNOWN, Kind.PULL, Kind.WAIT);
        return Scripts.growing("rumour", tame, Step::awkwardOnes, Step::large);
    }

    /** Only the awkward ones of those. */
    public static Arbitrary<List<Step>> mixed() {
        return Scripts.of("rumour mixed", Step::awkwardOnes);
    }

    private static List<Step> awkwardOnes(Draw draw) {
        int first = draw.number() % (Samples.AWKWARD - FEW + 1);
        if (draw.number() % 5 == 4) {
            return cooling(draw, first);
        }
        // Neighbours are easily taken for each other: it holds one, and a peer names the other.
        List<Step> steps = new ArrayList<>(List.of(
                new Step(Kind.PUSH, 0, first + 1, 0),
                new Step(Kind.PULL, 1, first, 0),
                new Step(Kind.KNOWN, 1, first, 0)));
        steps.addAll(any(draw, draw.between(30, 50), first));
        return steps;
    }

    /** More is hot than a Push holds, and the rumours cool one by one between the ticks. */
    private static List<Step> cooling(Draw draw, int first) {
        List<Step> steps = new ArrayList<>(settings(2, 1, draw.of(5, 100), draw.between(2, 3)));
        steps.add(new Step(Kind.PUSH, 0, first, first + FEW - 1));
        for (int rumour : draw.shuffled(FEW)) {
            steps.add(new Step(Kind.TICK, 2, 0, 0));
            steps.add(new Step(Kind.KNOWN, 1, first + rumour, 0));
        }
        steps.addAll(any(draw, LENGTH_MAX, first));
        return steps;
    }

    private static List<Step> any(Draw draw, int length, int first) {
        List<Kind> mix = draw.mix(List.of(
                Kind.PUSH_SOME,
                Kind.PUBLISH,
                Kind.TICK_SOME,
                Kind.TICK_SOME,
                Kind.KNOWN_SOME,
                Kind.PULL_SOME,
                Kind.WAIT));
        int lonely = draw.of(4, 20, 1_000);
        int firstPeer = draw.of(0, 3, 5);
        return draw.steps(length, () -> {
            Kind kind = draw.of(mix);
            int peer = firstPeer + draw.below(FEW);
            int bits = draw.below(1 << FEW) & (draw.oneIn(2) ? draw.below(1 << FEW) : -1);
            return switch (kind) {
                case PUBLISH -> new Step(kind, 0, first + draw.below(FEW), 0);
                case TICK_SOME -> new Step(kind, peer, firstPeer, draw.oneIn(lonely) ? 0 : bits | 1 << draw.below(FEW));
                default -> new Step(kind, peer, first, bits);
            };
        });
    }

    /** A long life, many peers, many rumours, or large counts. */
    private static List<Step> large(Draw draw) {
        int lastPeer = Samples.PEERS.size() - 1;
        int last = Samples.RUMOURS.size() - 1;
        List<Step> steps = new ArrayList<>();
        switch (draw.number()) {
            case 0 -> {
                steps.addAll(settings(2, 1, 3, 2));
                steps.add(new Step(Kind.PUSH, 0, 0, Samples.TAME));
                steps.add(new Step(Kind.KNOWN, 0, 1, 1));
                steps.add(new Step(Kind.TICKS, 4, 0, Samples.MANY));
            }
            case 1 -> {
                steps.addAll(settings(Samples.MANY, 3, 2, 2));
                steps.add(new Step(Kind.PUSH, lastPeer, 0, 1));
                steps.add(new Step(Kind.TICKS, lastPeer, 0, 2));
                steps.add(new Step(Kind.TICKS, Awkward.MANY, 0, 2));
            }
            case 2 -> {
                steps.addAll(settings(1, 1, 2, Samples.MANY));
                // One is cold before the others come.
                steps.addAll(List.of(new Step(Kind.PUSH, 0, 2, 2), new Step(Kind.KNOWN, 0, 2, 2)));
                Step all = new Step(Kind.PUSH, 0, 0, last);
                Step ask = new Step(Kind.PULL, 1, 0, 0);
                // Not all: a class that searches lists pays for each of these with a walk through all that it holds.
                int most = last * 3 / 4;
                steps.addAll(List.of(all, new Step(Kind.TICKS, 1, 0, 2), new Step(Kind.PUSH, 0, 0, most)));
                steps.addAll(List.of(ask, new Step(Kind.PULL, 1, 1, last - 1)));
                steps.addAll(List.of(new Step(Kind.KNOWN, 0, 1, most), ask, new Step(Kind.TICKS, 1, 0, 8), ask));
            }
            default -> {
                steps.addAll(settings(1, Awkward.MANY, Awkward.MANY, 2));
                steps.add(new Step(Kind.PUSH, 0, 0, 1));
                steps.add(new Step(Kind.KNOWNS, 0, 0, Awkward.MANY - 1));
                steps.add(new Step(Kind.TICKS, 1, 0, 2 * Awkward.MANY + 1));
                steps.add(new Step(Kind.KNOWNS, 0, 0, 1));
            }
        }
        steps.addAll(any(draw, 2 * LENGTH_MAX, 0));
        return steps;
    }

    private static List<Step> settings(int... values) {
        return IntStream.range(0, values.length)
                .mapToObj(place -> new Step(Kind.SETTING, place, values[place], 0))
                .toList();
    }

    private static Arbitrary<List<Step>> conversations(int rumourCount, int peers, int lengthMax, Kind... kinds) {
        Arbitrary<Integer> rumours = Arbitraries.integers().between(0, rumourCount - 1);
        Arbitrary<Step> step = Combinators.combine(
                        Arbitraries.of(kinds), Arbitraries.integers().between(0, peers - 1), rumours, rumours)
                .as(Step::new);
        return Scripts.uniform(step, lengthMax);
    }

    @Override
    public List<Step> simpler() {
        return new TamerSteps(this).simpler();
    }

    @Override
    public List<UnaryOperator<Step>> tamings() {
        return new TamerSteps(this).tamings();
    }

    @Override
    public Optional<String> awkward() {
        return new TamerSteps(this).awkward();
    }

    Address from() {
        return Samples.PEERS.get(peer);
    }

    List<Address> reachable() {
        return kind == Kind.TICK_SOME
                ? selected().stream().map(Samples.PEERS::get).toList()
                : Samples.PEERS.subList(0, peer + 1);
    }

    Rumour[] rumours() {
        return rumourNumbers().stream().map(Samples.RUMOURS::get).toArray(Rumour[]::new);
    }

    List<Integer> rumourNumbers() {
        return switch (kind) {
            case PUBLISH, KNOWNS -> List.of(first);
            case PUSH, KNOWN, PULL ->
                IntStream.rangeClosed(first, Math.max(first, last)).boxed().toList();
            case PUSH_SOME, KNOWN_SOME, PULL_SOME -> selected();
            default -> List.of();
        };
    }

    /** The numbers that the bits select, in an order that depends on the peer. */
    List<Integer> selected() {
        List<Integer> some = new ArrayList<>();
        for (int bit = 0; bit < FEW; bit++) {
            if ((last >> bit & 1) == 1) {
                some.add(first + bit);
            }
        }
        Collections.rotate(some, peer);
        return some;
    }
}
