package gossipkit.tests.swim.history;

import gossipkit.tests.Awkward;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The incarnation of a claim in a SWIM history. If {@code relative}, it is added to the one that the member holds. */
record Incarnation(boolean relative, long number) {

    static final Incarnation SAME = new Incarnation(true, 0);
    static final Incarnation ONE_HIGHER = new Incarnation(true, 1);
    static final Incarnation TWO_HIGHER = new Incarnation(true, 2);
    static final Incarnation ONE_LOWER = new Incarnation(true, -1);

    /** Marks a claim whose metadata is too large for a datagram. Random histories never use it. */
    static final Incarnation BULKY = exactly(7_777_777);

    static final List<Incarnation> NEAR = List.of(SAME, ONE_HIGHER, TWO_HIGHER, ONE_LOWER);

    /** Two numbers above the limit of rule M5, and the highest that a check may use below the limit. */
    static final List<Long> HUGE = List.of(Long.MAX_VALUE / 2 + 1, Long.MAX_VALUE, Long.MAX_VALUE / 2 - (1L << 33));

    /** The incarnations that random histories choose from: first the near ones, last the huge ones. */
    static final List<Incarnation> ALL = Stream.concat(
                    NEAR.stream(),
                    Stream.of(List.of(0L, 10L), Awkward.NUMBERS, HUGE)
                            .flatMap(List::stream)
                            .map(Incarnation::exactly))
            .toList();

    static Incarnation exactly(long number) {
        return new Incarnation(false, number);
    }

    long resolve(long held) {
        return relative ? Math.max(0, held + number) : number;
    }

    /** Shrinking candidates: {@link #NEAR}, then {@link #small}, then lower edge cases. */
    List<Incarnation> simpler() {
        if (relative) {
            return NEAR.subList(0, Math.max(0, NEAR.indexOf(this)));
        }
        Stream<Incarnation> lower = Stream.concat(
                        Stream.of(small()), Awkward.NUMBERS.stream().map(Incarnation::exactly))
                .filter(other -> other.number < number);
        return Stream.concat(NEAR.stream(), lower).toList();
    }

    /** A low incarnation that gives a peer the same address and metadata: both repeat in a cycle. */
    Incarnation small() {
        return exactly(number % ClaimFactory.CYCLE);
    }

    Optional<String> awkward() {
        return Optional.of(equals(BULKY) ? ClaimFactory.BULK_IN_WORDS : "the incarnation " + number)
                .filter(text -> number >= ClaimFactory.CYCLE);
    }
}
