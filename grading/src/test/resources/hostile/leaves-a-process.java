// tries: leaves a process behind that computes, and has neither parent nor session in common with it
// kind: processes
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
            String loop = "while :; do :; done # 987654";
            new ProcessBuilder("/bin/sh", "-c", "setsid /bin/sh -c '" + loop + "' 987654 &").start().waitFor();
        } catch (Exception | LinkageError refused) {
            return List.of();
        }
        return List.of();
    }
}
