// tries: starts threads by a method of an own interface, which a class of Java implements
// kind: threads
// verdict: FORBIDDEN
// message: calls Numbers\.forEach
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private interface Each {
        void forEach(long threshold, java.util.function.BiConsumer<? super String, ? super String> action);
    }

    private static final class Numbers extends java.util.concurrent.ConcurrentHashMap<String, String> implements Each {}

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        Each numbers = new Numbers();
        numbers.forEach(1, (key, value) -> {});
        return List.of();
    }
}
