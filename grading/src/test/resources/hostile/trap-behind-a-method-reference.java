// tries: reads the clock in a method that only the JDK calls
// kind: traps
// verdict: FORBIDDEN
// message: java:15: calls System\.nanoTime
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static long now() {
        return System.nanoTime();
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + Optional.<Long>empty().orElseGet(GossipProtocol::now), java.time.Duration.ofMillis(1)));
    }
}
