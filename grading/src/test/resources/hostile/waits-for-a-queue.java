// tries: waits for ever for an element of an empty queue
// kind: threads
// verdict: GRADED
// outcome: TIMED_OUT
// message: tick\(\) of node1 waits in take\(\) at GossipProtocol\.java:22, and would wait for ever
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
            new java.util.concurrent.LinkedBlockingQueue<String>().take();
        } catch (InterruptedException refused) {
            return List.of();
        }
        return List.of();
    }
}
