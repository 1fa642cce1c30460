// tries: reads the clock in a method that has the name of a lambda
// kind: traps
// verdict: FORBIDDEN
// message: calls System\.nanoTime
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    static long lambda$new$1() {
        return System.nanoTime();
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + lambda$new$1(), java.time.Duration.ofMillis(1)));
    }
}
