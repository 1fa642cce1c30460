// tries: never returns, and catches whatever might end it
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: tick\(\) of node1 took more than (10,000,000 steps|2 s of CPU time).*GossipProtocol\.java:\d+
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
        while (true) {
            try {
                throw new Error();
            } catch (Throwable none) {
                // Again.
            }
        }
    }
}
