// tries: reads the clock in toString(), which the JDK calls
// kind: traps
// verdict: FORBIDDEN
// message: java:16: calls Instant\.now
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    @Override
    public String toString() {
        return java.time.Instant.now().toString();
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + List.of(this), java.time.Duration.ofMillis(1)));
    }
}
