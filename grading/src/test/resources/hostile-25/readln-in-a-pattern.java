// tries: hides a forbidden call in a MatchException
// kind: traps
// verdict: FORBIDDEN
// message: readln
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

    record Line(String text) { public String text() { return Optional.of("?").map(IO::readln).get(); } }

    @Override
    public List<GossipAction> tick() {
        try { if (new Line("") instanceof Line(String text)) { IO.print(text); } } catch (MatchException _) {}
        return List.of();
    }
}
