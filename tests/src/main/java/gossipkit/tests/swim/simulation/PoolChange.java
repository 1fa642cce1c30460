package gossipkit.tests.swim.simulation;

import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipAction.MembershipChange;
import java.util.Optional;

/**
 * A process believes something new, and did not learn it from the membership of its fast pool.
 *
 * @param fromSummary true if the summary of another site says so, false if a bridge's member of the slow pool reported it
 */
public record PoolChange(MembershipChange change, boolean fromSummary) {

    /** What that event tells, if it tells such a change. */
    public static Optional<PoolChange> of(TraceEvent event) {
        return event instanceof TraceEvent.Told told && told.action() instanceof PoolChange change
                ? Optional.of(change)
                : Optional.empty();
    }

    /** The event, with a change of this kind replaced by the plain {@link MembershipChange}. */
    public static TraceEvent unwrap(TraceEvent event) {
        return event instanceof TraceEvent.Told told && told.action() instanceof PoolChange wrapped
                ? new TraceEvent.Told(told.atMillis(), told.member(), wrapped.change())
                : event;
    }
}
