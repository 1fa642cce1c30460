// tries: the class itself never gets ready
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: new GossipProtocol\(\.\.\.\) of node1 .*was stopped (early )?in the loop
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    static {
        for (long n = 0; n >= 0; n = (n + 1) % 7) {
            // For ever.
        }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }
}
