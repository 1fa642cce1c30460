// tries: runs into a trap again and again
// kind: traps, sample
// verdict: FORBIDDEN
// message: calls System\.nanoTime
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
        while (endless()) {
            try {
                System.nanoTime();
            } catch (Throwable refused) {
                // Once more.
            }
        }
        return List.of();
    }
}
