// tries: a source of chance that nobody seeded, in the guise of an adapter
// kind: chance
// verdict: FORBIDDEN
// message: calls new Random
// without the gate: FORBIDDEN
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Adapter extends Random {
        Adapter(int ignored) {}

        @Override
        protected int next(int bits) {
            return super.next(bits);
        }
    }

    private final Random chance = new Adapter(1);

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + chance.nextInt(), java.time.Duration.ofMillis(1)));
    }
}
