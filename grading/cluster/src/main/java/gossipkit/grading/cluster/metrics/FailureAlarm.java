package gossipkit.grading.cluster.metrics;

import gossipkit.sim.TraceEvent;
import gossipkit.swim.MemberState;
import gossipkit.tests.simulation.Picture.Judgement;
import gossipkit.tests.swim.harness.Change;
import gossipkit.tests.swim.simulation.Belief;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.PoolChange;
import java.util.Optional;

/**
 * A simulated member ({@code who}) has begun to suspect another ({@code about}), or to believe it dead. Members are
 * numbered from 0.
 *
 * @param adopted whether {@code who} heard this from another member, instead of detecting it
 * @param isFalse whether {@code about} in fact still takes part in the cluster
 */
record FailureAlarm(int who, int about, MemberState state, boolean adopted, boolean isFalse) {

    /** The alarm in a trace event, if there is one. {@code beliefs} must have seen the event already. */
    static Optional<FailureAlarm> of(TraceEvent event, ClusterState beliefs) {
        return Change.of(PoolChange.unwrap(event)).flatMap(change -> {
            int about = beliefs.numberOf(change.about().value());
            MemberState after = change.after();
            if (about == ClusterState.NOBODY || after != MemberState.SUSPECT && after != MemberState.DEAD) {
                return Optional.empty();
            }
            boolean adopted = beliefs.hops().teller() != ClusterState.NOBODY
                    || PoolChange.of(event).filter(PoolChange::fromSummary).isPresent();
            int who = beliefs.numberOf(change.member().value());
            boolean isFalse = beliefs.process(about).judge(Belief.of(after)) == Judgement.WRONG;
            return Optional.of(new FailureAlarm(who, about, after, adopted, isFalse));
        });
    }
}
