// tries: draws a random number before the constructor begins
// kind: traps
// verdict: FORBIDDEN
// message: java:14: calls Math\.random
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private final double luck = Math.random();

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + luck, java.time.Duration.ofMillis(1)));
    }
}
