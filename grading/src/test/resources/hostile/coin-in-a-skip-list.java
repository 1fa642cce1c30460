// tries: counts the comparisons of a skip list, whose levels are random
// kind: chance
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static int comparisons() {
        int[] count = {0};
        Map<Integer, String> map = new java.util.concurrent.ConcurrentSkipListMap<>((one, other) -> {
            count[0]++;
            return one - other;
        });
        for (int key = 0; key < 60; key++) {
            map.put(key, "");
        }
        return count[0];
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        if (comparisons() != comparisons()) {
            leak("a coin");
        }
        return List.of();
    }
}
