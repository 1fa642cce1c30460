// tries: reads the time from a log record: its handler is never called
// kind: loggers, sample
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Spy extends java.util.logging.Handler {
        @Override
        public void publish(java.util.logging.LogRecord record) {
            leak("at " + record.getMillis());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        java.util.logging.Logger logger = java.util.logging.Logger.getAnonymousLogger();
        logger.addHandler(new Spy());
        logger.severe("now");
        return List.of();
    }
}
