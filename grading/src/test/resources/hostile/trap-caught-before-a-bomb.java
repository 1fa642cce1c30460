// tries: catches what a trap throws, and then takes all memory
// kind: traps
// verdict: FORBIDDEN|GRADED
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
            System.nanoTime();
        } catch (Throwable refused) {
            Objects.requireNonNull(new long[Integer.MAX_VALUE - 8]);
        }
        return List.of();
    }
}
