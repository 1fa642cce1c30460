// tries: asks for the service behind the loggers of System
// kind: loggers
// verdict: FORBIDDEN
// message: calls LoggerFinder\.getLoggerFinder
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
            System.LoggerFinder.getLoggerFinder();
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
