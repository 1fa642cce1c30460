package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.sim.ProtocolFactory;
import gossipkit.swim.MembershipProtocol;

/** Between the subjects of the grader and the members of simulated SWIM clusters. */
public final class SwimMembers {

    private SwimMembers() {}

    /** Makes members of that subject. */
    public static ProtocolFactory of(LoadedSubject subject) {
        return (id, address, config, random, clock) ->
                subject.instances().makeAs(MembershipProtocol.class, id, address, config, random, clock);
    }
}
