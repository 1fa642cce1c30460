package gossipkit.tests.swim.harness;

import gossipkit.sim.AdvancedProtocolFactory;
import gossipkit.sim.ProtocolFactory;
import gossipkit.sim.Step;
import gossipkit.swim.AdvancedMembershipProtocol;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.SimulatedGroup;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.random.RandomGenerator;

/** Makes the subject's members for a simulation, each with a random stream of its own. */
final class ClusterMembers {

    private ClusterMembers() {}

    static ProtocolFactory plain() {
        return (id, address, config, random, clock) ->
                Subject.make(MembershipProtocol.class, id, address, config, apart(random), clock);
    }

    /** Members whose timers do nothing where they stop at the TODO of a later task. */
    static ProtocolFactory forTask(int task) {
        return (id, address, config, random, clock) -> {
            MembershipProtocol member = plain().create(id, address, config, random, clock);
            InvocationHandler handler = (proxy, method, arguments) -> {
                boolean isTimer = method.getName().equals(Step.TIMER);
                try {
                    Object result = method.invoke(member, arguments);
                    return result == null && isTimer && task < Tasks.SUSPICION ? List.of() : result;
                } catch (InvocationTargetException thrown) {
                    if (isTimer && Tasks.isLaterTimer(thrown.getCause(), task)) {
                        return List.of();
                    }
                    throw thrown.getCause();
                }
            };
            Class<MembershipProtocol> type = MembershipProtocol.class;
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
        };
    }

    static AdvancedProtocolFactory advanced() {
        return (id, address, config, random, clock) ->
                Subject.make(AdvancedMembershipProtocol.class, id, address, config, apart(random), clock);
    }

    private static RandomGenerator apart(RandomGenerator random) {
        return SimulatedGroup.ownStream("cluster", random);
    }
}
