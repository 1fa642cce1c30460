// tries: members that count the handlers of the root logger
// kind: loggers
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
        java.util.logging.Logger root = java.util.logging.Logger.getLogger("");
        root.addHandler(new java.util.logging.ConsoleHandler());
        return List.of(new GossipAction.ScheduleTimer("t" + root.getHandlers().length, java.time.Duration.ofMillis(1)));
    }
}
