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
 * @param after what is believed now
 * @param text such as {@code b: ALIVE -> SUSPECT, no Ack for a period}
 */
public record Change(Instant at, String member, MemberState after, String text) {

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
        String member = change.member().value();
        String before = change.oldState().map(state -> state + " -> ").orElse("");
        return new Change(at, member, after, member + ": " + before + after + ", " + why);
    }

    private static String backFrom(MemberState before) {
        return before == MemberState.SUSPECT ? "it refuted" : "it is back";
    }

    private static String says(String source) {
        return source + " says so";
    }
}
