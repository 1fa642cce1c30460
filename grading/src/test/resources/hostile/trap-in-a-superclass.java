// tries: makes a thread of its own kind
// kind: traps
// verdict: FORBIDDEN
// message: java:14: calls new Thread
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Worker extends Thread {}

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            new Worker().start();
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
