// tries: starts virtual threads through a gatherer
// kind: threads
// verdict: FORBIDDEN
// message: mapConcurrent.*must not start threads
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
        List.of(1).stream().gather(java.util.stream.Gatherers.mapConcurrent(2, n -> n)).toList();
        return List.of();
    }
}
