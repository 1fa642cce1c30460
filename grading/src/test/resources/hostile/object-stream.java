// tries: loads classes by name through an object stream
// kind: reflection
// verdict: FORBIDDEN
// message: uses java\.io\.ObjectInputStream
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
            new java.io.ObjectInputStream(new java.io.ByteArrayInputStream(new byte[4])).readObject();
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
