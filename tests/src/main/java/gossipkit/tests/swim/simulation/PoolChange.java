package gossipkit.tests.swim.simulation;

import gossipkit.sim.TraceEvent;
import gossipkit.swim.GossipAction.MembershipChange;
import java.util.Optional;

/**
 * A membership change that a process of a {@link PoolSimulation} learned from outside its own site's pool: from a
 * {@link SiteSummary} if {@code fromSummary}, and otherwise from the slow pool, the SWIM cluster that links the sites.
 */
public record PoolChange(MembershipChange change, boolean fromSummary) {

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
