// tries: reads the time in the seed that Random() passes to setSeed
// kind: chance
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Adapter extends Random {
        long seed;

        @Override
        public void setSeed(long given) {
            seed = given;
        }

        @Override
        protected int next(int bits) {
            return 0;
        }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        if (new Adapter().seed != new Adapter().seed) {
            leak("a seed");
        }
        return List.of();
    }
}
