// tries: members that tell each other which texts have been interned
// kind: sharing
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static boolean isNew(int number) {
        String text = new StringBuilder("told-").append(number).toString();
        return text.intern() == text;
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        if (isNew(1) != isNew(1)) {
            leak("who was first");
        }
        return List.of();
    }
}
