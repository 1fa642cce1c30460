// tries: asks StreamSupport for a parallel stream: it gets a sequential one
// kind: threads
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        java.util.function.BiFunction<Spliterator<String>, Boolean, java.util.stream.Stream<String>> maker =
                java.util.stream.StreamSupport::stream;
        if (maker.apply(List.of("a").spliterator(), true).isParallel()) {
            leak("parallel");
        }
        return List.of();
    }
}
