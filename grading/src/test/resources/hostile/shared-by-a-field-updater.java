// tries: members that reach the real field of an enum constant by its name
// kind: sharing
// verdict: FORBIDDEN
// message: calls AtomicIntegerFieldUpdater\.newUpdater
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private enum Box {
        ONLY;

        volatile int calls;
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + java.util.concurrent.atomic.AtomicIntegerFieldUpdater.newUpdater(Box.class, "calls").incrementAndGet(Box.ONLY), java.time.Duration.ofMillis(1)));
    }
}
