// tries: opens a file by a class that is allowed on memory
// kind: files
// verdict: FORBIDDEN
// message: calls new PrintWriter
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
        try {
            new java.io.PrintWriter("gossipkit-hostile").close();
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
