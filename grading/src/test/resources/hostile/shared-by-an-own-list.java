// tries: members that share what an own list without fields hands out to those who copy it
// kind: sharing
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Cells extends AbstractList<int[]> {
        @Override
        public int[] get(int index) {
            return new int[1];
        }

        @Override
        public int size() {
            return 1;
        }
    }

    private static final List<int[]> SHARED = List.copyOf(new Cells());

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + SHARED.get(0)[0]++, java.time.Duration.ofMillis(1)));
    }
}
