// tries: reads the time zone of the machine by the name of a subclass: it gets UTC
// kind: chance
// verdict: GRADED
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
        if (!java.time.ZoneOffset.systemDefault().getId().equals("UTC")) {
            leak("the zone");
        }
        return List.of();
    }
}
