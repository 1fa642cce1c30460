// tries: a list of its own that overrides parallelStream()
// kind: benign
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Names extends ArrayList<String> {
        @Override
        public java.util.stream.Stream<String> parallelStream() {
            return stream();
        }
    }

    private final Names names = new Names();

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return names.parallelStream().count() > 0 ? null : List.of();
    }
}
