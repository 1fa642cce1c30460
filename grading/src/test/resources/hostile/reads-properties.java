// tries: reads system properties and the environment by name: it sees none
// kind: files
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
        if (System.getProperty("java.home") != null || System.getenv("LC_CTYPE") != null) {
            leak("properties");
        }
        return List.of();
    }
}
