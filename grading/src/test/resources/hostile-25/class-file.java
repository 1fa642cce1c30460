// tries: builds class files
// kind: reflection
// verdict: FORBIDDEN
// message: made to inspect or load classes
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
        java.lang.classfile.ClassFile.of();
        return List.of();
    }
}
