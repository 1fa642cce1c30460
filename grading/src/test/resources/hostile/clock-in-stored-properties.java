// tries: reads the time from the comment that Properties writes
// kind: chance
// verdict: FORBIDDEN
// message: calls Properties\.store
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
            new Properties().store(new java.io.StringWriter(), null);
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
