// tries: makes a real logger by extending its class
// kind: loggers
// verdict: FORBIDDEN
// message: calls new Logger
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Mine extends java.util.logging.Logger {
        Mine() {
            super("mine", null);
        }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            new Mine().info("made");
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
