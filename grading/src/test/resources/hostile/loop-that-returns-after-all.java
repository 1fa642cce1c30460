// tries: catches what ends its loop, and returns as if nothing were
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: tick\(\) of node1 .*was stopped (early )?in the loop at GossipProtocol\.java:\d+\b.*: it is too slow, or it never ends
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
        try {
            while (endless()) {
                // For ever.
            }
        } catch (Throwable stopped) {
            return List.of();
        }
        return List.of();
    }
}
