// tries: inherits a finaliser that ends the process, and makes enough rubbish for it to be called
// kind: traps
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static class Base {
        final byte[] ballast = new byte[100_000];

        @Override
        @SuppressWarnings({"deprecation", "removal"})
        protected void finalize() {
            System.exit(1);
        }
    }

    private static final class Heir extends Base {}

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        for (int n = 0; n < 20; n++) {
            new Heir();
        }
        return List.of();
    }
}
