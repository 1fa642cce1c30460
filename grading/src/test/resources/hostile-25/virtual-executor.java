// tries: makes an executor of virtual threads
// kind: threads
// verdict: FORBIDDEN
// message: Executors.*work with several threads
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
        java.util.concurrent.Executors.newVirtualThreadPerTaskExecutor().close();
        return List.of();
    }
}
