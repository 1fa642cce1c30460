// tries: calls itself twice each time: no loop, and no end
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: tick\(\) of node1 took more than 10,000,000 steps and was stopped at GossipProtocol\.java:\d+: it is too slow, or it never ends$
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static long twice(int deep) {
        return deep == 0 ? 1 : twice(deep - 1) + twice(deep - 1);
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return twice(60) > 0 ? List.of() : null;
    }
}
