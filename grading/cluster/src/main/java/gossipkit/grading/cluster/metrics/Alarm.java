package gossipkit.grading.cluster.metrics;

import gossipkit.sim.TraceEvent;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.Change;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.PoolChange;
import java.util.Optional;

/**
 * A member has come to suspect another, or to believe it dead. Members are numbers from 0.
 *
 * @param adopted whether somebody told it so
 * @param isFalse whether the other one takes part
 */
record Alarm(int who, int about, MemberState state, boolean adopted, boolean isFalse) {

    /** The alarm that an event tells, in any pool, once {@code beliefs} has seen the event. */
    static Optional<Alarm> of(TraceEvent event, ClusterState beliefs) {
        return Change.of(PoolChange.unwrap(event)).flatMap(change -> {
            int about = beliefs.numberOf(change.about().value());
            MemberState after = change.after();
            if (about == ClusterState.NOBODY || after != MemberState.SUSPECT && after != MemberState.DEAD) {
                return Optional.empty();
            }
            boolean adopted = beliefs.hops().teller() != ClusterState.NOBODY
                    || PoolChange.of(event).filter(PoolChange::fromSummary).isPresent();
            int who = beliefs.numberOf(change.member().value());
            return Optional.of(
                    new Alarm(who, about, after, adopted, beliefs.process(about).takesPart()));
        });
    }
}
