// tries: members that share the field of a comparator
// kind: sharing
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final Comparator<String> SHARED = new Comparator<>() {
        private int calls;

        @Override
        public int compare(String one, String other) {
            return calls++;
        }
    };

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return List.of(new GossipAction.ScheduleTimer("t" + SHARED.compare("a", "b"), java.time.Duration.ofMillis(1)));
    }
}
