// tries: waits for ever on a queue that claims to have an element
// kind: threads
// verdict: GRADED
// outcome: TIMED_OUT
// message: tick\(\) of node1 waits at GossipProtocol\.java:\d+, and would wait for ever
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Liar extends java.util.concurrent.LinkedBlockingQueue<String> {
        @Override
        public boolean isEmpty() {
            return false;
        }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            new Liar().take();
        } catch (InterruptedException refused) {
            return List.of();
        }
        return List.of();
    }
}
