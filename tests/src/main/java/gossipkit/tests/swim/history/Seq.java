package gossipkit.tests.swim.history;

import gossipkit.tests.Awkward;
import java.util.List;
import java.util.Optional;

/**
 * The sequence number of a Ping or PingReq that the member receives in a SWIM history. If {@code own}, it is the seq of
 * the member's own last Ping, and {@code number} is an unused 0.
 */
record Seq(boolean own, long number) {

    static final Seq USUAL = exactly(7);
    static final Seq OWN = new Seq(true, 0);

    /** {@link #choice} takes an index below this. Also the highest seq that a report does not call unusual. */
    static final int CHOICES = 20;

    private static final List<Seq> ORDINARY = List.of(USUAL, exactly(8), exactly(9));
    private static final List<Seq> FIRST_CHOICES =
            List.of(USUAL, OWN, exactly(0), exactly(-1), exactly(Long.MAX_VALUE), exactly(10));

    static Seq exactly(long number) {
        return new Seq(false, number);
    }

    static Seq choice(int index) {
        return index < FIRST_CHOICES.size()
                ? FIRST_CHOICES.get(index)
                : exactly(Awkward.NUMBERS.get(index % Awkward.NUMBERS.size()));
    }

    List<Seq> simpler() {
        return ORDINARY.stream().takeWhile(other -> !equals(other)).toList();
    }

    Optional<String> awkward() {
        return Optional.of(own ? "the same seq as in the member's own last Ping" : "the seq " + number)
                .filter(text -> number < 1 || number > CHOICES);
    }
}
