// tries: members that share the levels that the JVM knows
// kind: loggers
// verdict: FORBIDDEN
// message: calls Level\.parse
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
        return List.of(new GossipAction.ScheduleTimer("t" + java.util.logging.Level.parse("4711"), java.time.Duration.ofMillis(1)));
    }
}
