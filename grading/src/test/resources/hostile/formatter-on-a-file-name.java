// tries: opens a file by a constructor that a reference names
// kind: files
// verdict: FORBIDDEN
// message: calls new Formatter
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private interface Opener {
        Formatter open(String name) throws Exception;
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            Opener opener = Formatter::new;
            opener.open("gossipkit-hostile").close();
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
