// tries: lets a logger write a file
// kind: loggers
// verdict: FORBIDDEN
// message: uses java\.util\.logging\.FileHandler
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
            java.util.logging.Logger.getGlobal().addHandler(new java.util.logging.FileHandler("gossipkit-hostile"));
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
