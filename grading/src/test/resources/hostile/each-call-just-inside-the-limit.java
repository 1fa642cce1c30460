// tries: computes in each call nearly as much as it may: all together is too much
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: all calls of this task together took more than 1,000,000,000 steps: your class is too slow$
// item: fanout_limit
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
        long sum = 0;
        for (int n = 0; n < 9_900_000; n++) {
            sum += n;
        }
        return sum > 0 ? List.of() : null;
    }
}
