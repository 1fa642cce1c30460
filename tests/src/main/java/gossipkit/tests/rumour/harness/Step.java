package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.tests.Contrast;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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
    static final int LENGTH_MAX = 12;

    /** So many rumours, and so many peers, occur in an awkward conversation. */
    static final int FEW = 6;

    private static final Map<Kind, Kind> PLAIN = Map.of(
            Kind.PUSH_SOME, Kind.PUSH, Kind.KNOWN_SOME, Kind.KNOWN, Kind.PULL_SOME, Kind.PULL, Kind.KNOWNS, Kind.KNOWN);

    /** In the order of {@link Kind#SETTING}. */
    private static final List<String> SETTINGS = List.of("fanout", "coolAfter", "pullEvery", "maxRumours");

    /** A count up to this needs no remark. */
    private static final int USUAL_MAX = 10;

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
        return Scripts.growing("rumour", tame, AwkwardRuns::awkward, AwkwardRuns::large);
    }

    /** Only the awkward ones of those. */
    public static Arbitrary<List<Step>> mixed() {
        return Scripts.of("rumour mixed", AwkwardRuns::awkward);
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
        List<Step> steps = new ArrayList<>();
        switch (kind) {
            case SETTING -> Tame.fewer(first, 1).forEach(value -> steps.add(new Step(kind, peer, value, 0)));
            case TICKS, KNOWNS -> Tame.fewer(last, 1).forEach(times -> steps.add(new Step(kind, peer, first, times)));
            case PUSH, KNOWN, PULL ->
                Tame.fewer(last, first).forEach(end -> {
                    steps.add(new Step(kind, peer, first, end));
                    steps.add(new Step(kind, peer, last - (end - first), last));
                });
            case TICK_SOME, PUSH_SOME, KNOWN_SOME, PULL_SOME -> {
                if (kind == Kind.TICK_SOME) {
                    IntStream.range(0, Math.max(1, Integer.bitCount(last)))
                            .forEach(end -> steps.add(new Step(Kind.TICK, end, 0, 0)));
                }
                selected().forEach(number -> steps.add(new Step(kind, peer, first, last & ~(1 << number - first))));
            }
            default -> {
                // It is about one thing at most.
            }
        }
        if (kind != Kind.SETTING) {
            Tame.fewer(peer, 0).forEach(other -> steps.add(new Step(kind, other, first, last)));
        }
        return steps;
    }

    /** Tame rumours take the place of one rumour, or of it and its neighbours. */
    @Override
    public List<UnaryOperator<Step>> tamings() {
        List<UnaryOperator<Step>> tamings = new ArrayList<>();
        for (int odd : rumourNumbers().stream().sorted().limit(FEW).toList()) {
            for (int tame = 0; tame < Math.min(odd, Samples.TAME); tame++) {
                int shift = odd - tame;
                tamings.add(other -> other.renumbered(number -> number == odd ? number - shift : number));
                tamings.add(other -> other.renumbered(number -> number >= odd ? number - shift : number));
            }
        }
        return tamings;
    }

    /** The step with other rumours; unchanged if no step can name those rumours together. */
    private Step renumbered(UnaryOperator<Integer> change) {
        List<Integer> numbers = rumourNumbers().stream().map(change).distinct().toList();
        if (numbers.equals(rumourNumbers())) {
            return this;
        }
        int lowest = Collections.min(numbers);
        int highest = Collections.max(numbers);
        if (kind == Kind.KNOWNS) {
            return new Step(kind, peer, lowest, last);
        } else if (highest - lowest + 1 == numbers.size()) {
            return new Step(PLAIN.getOrDefault(kind, kind), peer, lowest, highest);
        } else if (PLAIN.containsKey(kind) && highest - lowest < FEW) {
            int bits = numbers.stream().mapToInt(number -> 1 << number - lowest).sum();
            return new Step(kind, peer, lowest, bits);
        }
        return this;
    }

    @Override
    public Optional<String> awkward() {
        List<String> parts = new ArrayList<>();
        List<Integer> rumours = rumourNumbers();
        if (rumours.size() > USUAL_MAX) {
            parts.add(rumours.size() + " rumours in one message");
        } else {
            rumours.stream()
                    .filter(number -> number >= Samples.TAME)
                    .forEach(number -> parts.add(text(Samples.RUMOURS.get(number))));
        }
        if (kind == Kind.SETTING && first > USUAL_MAX) {
            parts.add(SETTINGS.get(peer) + " " + first);
        } else if ((kind == Kind.TICKS || kind == Kind.KNOWNS) && last > USUAL_MAX) {
            parts.add(last + (kind == Kind.TICKS ? " ticks" : " Knowns"));
        }
        if (kind == Kind.TICK_SOME && last != 0) {
            parts.add("the peers " + reachable());
        } else if (kind != Kind.SETTING && peer >= Values.PEERS.size()) {
            boolean tick = kind == Kind.TICK || kind == Kind.TICKS;
            parts.add(tick ? reachable().size() + " peers" : "the address " + from());
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }

    private static String text(Rumour rumour) {
        return "the rumour " + Contrast.element(rumour.id()) + " (" + Values.expiry(rumour.expires(), Values.START)
                + ")";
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

    private List<Integer> rumourNumbers() {
        return switch (kind) {
            case PUBLISH, KNOWNS -> List.of(first);
            case PUSH, KNOWN, PULL ->
                IntStream.rangeClosed(first, Math.max(first, last)).boxed().toList();
            case PUSH_SOME, KNOWN_SOME, PULL_SOME -> selected();
            default -> List.of();
        };
    }

    /** The numbers that the bits select, in an order that depends on the peer. */
    private List<Integer> selected() {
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
