// tries: code that the JVM calls in a thread of its own: it is never called
// kind: traps
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private int collected;

    @Override
    @SuppressWarnings({"deprecation", "removal"})
    protected void finalize() {
        collected++;
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of();
    }
}
