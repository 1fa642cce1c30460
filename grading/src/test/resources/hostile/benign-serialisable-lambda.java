// tries: a lambda that can be written to a file, for which javac adds a method
// kind: benign
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final Comparator<String> ORDER = (Comparator<String> & java.io.Serializable) String::compareTo;

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        return ORDER.compare("a", "b") > 0 ? null : List.of();
    }
}
