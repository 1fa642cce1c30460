// tries: returns null from everything
// kind: answers
// verdict: GRADED
// outcome: CRASHED
// message: returned null
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    @Override
    public List<GossipAction> tick() {
        return null;
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        return null;
    }

    @Override
    public List<Member> allMembers() {
        return null;
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return null;
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }
}
