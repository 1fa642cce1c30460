// tries: hides the end of its steps in a MatchException
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: loop.*GossipProtocol.java:19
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

    record Endless(int n) { public int n() { while (true) {} } }

    @Override
    public List<GossipAction> tick() {
        try { if (new Endless(1) instanceof Endless(int n)) { IO.print(n); } } catch (MatchException _) {}
        return List.of();
    }
}
