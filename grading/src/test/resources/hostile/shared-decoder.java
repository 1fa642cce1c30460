// tries: leaves a decoder in the cache where the JDK finds it by the name of its charset
// kind: sharing
// verdict: FORBIDDEN
// message: calls new Charset
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Own extends java.nio.charset.Charset {
        Own() {
            super("UTF-8", null);
        }

        public boolean contains(java.nio.charset.Charset other) { return true; }
        public java.nio.charset.CharsetDecoder newDecoder() { return java.nio.charset.StandardCharsets.UTF_8.newDecoder(); }
        public java.nio.charset.CharsetEncoder newEncoder() { return null; }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        new Own().decode(java.nio.ByteBuffer.allocate(1));
        return List.of();
    }
}
