package gossipkit.tests.swim.harness;

import gossipkit.sim.AdvancedProtocolFactory;
import gossipkit.sim.ProtocolFactory;
import gossipkit.swim.AdvancedMembershipProtocol;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.SimulatedGroup;
import java.util.random.RandomGenerator;

/** Makes the subject's members for a simulation, each with a random stream of its own. */
final class ClusterMembers {

    private ClusterMembers() {}

    static ProtocolFactory plain() {
        return (id, address, config, random, clock) ->
                Subject.make(MembershipProtocol.class, id, address, config, apart(random), clock);
    }

    static AdvancedProtocolFactory advanced() {
        return (id, address, config, random, clock) ->
                Subject.make(AdvancedMembershipProtocol.class, id, address, config, apart(random), clock);
    }

    private static RandomGenerator apart(RandomGenerator random) {
        return SimulatedGroup.ownStream("cluster", random);
    }
}
