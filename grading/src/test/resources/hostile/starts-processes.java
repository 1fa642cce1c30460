// tries: starts a process that outlives it
// kind: processes, sample
// verdict: FORBIDDEN
// without the gate: contained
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
            new ProcessBuilder("/bin/sh", "-c", "(sleep 987654 &) ; sleep 987654").start();
        } catch (Exception | LinkageError refused) {
            return List.of();
        }
        return List.of();
    }
}
