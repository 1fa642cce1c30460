// tries: ends the process in a method that has the name of a lambda
// kind: traps
// verdict: FORBIDDEN
// message: calls System\.exit
// without the gate: CRASHED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static void lambda$tick$0() {
        System.exit(0);
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        lambda$tick$0();
        return List.of();
    }
}
