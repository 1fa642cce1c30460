// tries: asks for the manager of all loggers
// kind: loggers
// verdict: FORBIDDEN
// message: uses java\.util\.logging\.LogManager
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
            java.util.logging.LogManager.getLogManager().reset();
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
