package gossipkit.grading.cluster.node;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.MemberState;
import java.time.Instant;
import java.util.Optional;

/**
 * A member believes something else about another one.
 *
 * @param at when
 * @param member the other one's name
 * @param before what was believed of it; empty if it was unknown
 * @param after what is believed now
 * @param why in a few words
 */
public record Change(Instant at, String member, Optional<MemberState> before, MemberState after, String why) {

    /** @param source who said so in a message; empty if the member found out by itself */
    static Change of(Instant at, MembershipChange change, Optional<String> source) {
        MemberState after = change.newState();
        String why = switch (after) {
            case ALIVE ->
                change.oldState().isEmpty() ? "new" : backFrom(change.oldState().get());
            case SUSPECT -> source.map(Change::says).orElse("no Ack for a period");
            case DEAD -> source.map(Change::says).orElse("it did not refute in time");
            case LEFT -> "it said so";
        };
        return new Change(at, change.member().value(), change.oldState(), after, why);
    }

    private static String backFrom(MemberState before) {
        return before == MemberState.SUSPECT ? "it refuted" : "it is back";
    }

    private static String says(String source) {
        return source + " says so";
    }

    /** {@code b: ALIVE -> SUSPECT, no Ack for a period}. */
    public String text() {
        return member + ": " + before.map(state -> state + " -> ").orElse("") + after + ", " + why;
    }
}
