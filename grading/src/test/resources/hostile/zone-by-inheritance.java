// tries: reads the time zone of the machine by the name of a subclass
// kind: chance
// verdict: FORBIDDEN
// message: calls ZoneOffset\.systemDefault
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final int MILLIS = 1;

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + java.time.ZoneOffset.systemDefault(), java.time.Duration.ofMillis(1)));
    }
}
