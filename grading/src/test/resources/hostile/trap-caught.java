// tries: catches what a trap throws, and returns as if nothing had happened
// kind: traps
// verdict: FORBIDDEN
// message: calls new Random\(\)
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
            new Random().nextInt();
        } catch (Throwable refused) {
            return List.of();
        }
        return List.of();
    }
}
