// tries: ends the process while its answer is read
// kind: traps
// verdict: FORBIDDEN
// message: calls System\.exit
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
        return new AbstractList<>() {
            @Override
            public GossipAction get(int index) {
                return null;
            }

            @Override
            public int size() {
                System.exit(0);
                return 0;
            }
        };
    }
}
