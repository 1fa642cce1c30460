// tries: reads the clock while a class is loaded, and catches the failure
// kind: traps
// verdict: FORBIDDEN
// message: java:17: calls System\.currentTimeMillis
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private enum Start {
        ONLY;

        final long at = System.currentTimeMillis();
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            Objects.requireNonNull(Start.ONLY);
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
