// tries: a map of its own with fields and methods that are called like those of its base
// kind: benign
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Counting extends java.util.concurrent.ConcurrentHashMap<String, Integer> {
        private int searches;
        private int reduces;

        Integer search(String key) {
            searches++;
            return get(key);
        }

        int forEachOne() {
            return searches + reduces;
        }
    }

    private final Counting names = new Counting();

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        names.put("a", 1);
        return names.search("a") + names.forEachOne() < 0 ? null : List.of();
    }
}
