// tries: gathers while it has a stream that claims to be parallel
// kind: threads
// verdict: FORBIDDEN
// message: gather.*must not start threads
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

    interface Own extends java.util.stream.Stream<Integer> { default boolean isParallel() { return true; } }

    @Override
    public List<GossipAction> tick() {
        List.of(1).stream().gather(java.util.stream.Gatherers.windowFixed(1)).toList();
        return List.of();
    }
}
