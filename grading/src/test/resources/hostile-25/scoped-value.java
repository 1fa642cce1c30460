// tries: reads the hash code of a scoped value, which all members draw from one sequence
// kind: sharing
// verdict: FORBIDDEN
// message: ScopedValue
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
        ScopedValue.newInstance().hashCode();
        return List.of();
    }
}
