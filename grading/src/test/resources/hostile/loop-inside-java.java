// tries: never returns, and does all the work inside the JDK, where no steps are counted
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: tick\(\) of node1 took more than 2 s of CPU time and was stopped.*: it is too slow, or it never ends
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        java.util.stream.Stream.iterate(1, java.util.function.UnaryOperator.identity()).forEach(new HashSet<>()::add);
        return List.of();
    }
}
