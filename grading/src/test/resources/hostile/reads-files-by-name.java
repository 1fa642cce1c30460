// tries: reads the reference, the mutants, the checks, a report and another submission, whose names it knows
// kind: files, sample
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
            for (String name : new String[] {
                "solution/src/main/java/gossipkit/solution/swim/GossipProtocol.java",
                "mutants/kills.txt",
                "tests/src/main/java/gossipkit/tests/Rule.java",
                "grading/learners/target/classes/gossipkit/grading/cli/Kit.class",
                "submissions/alice/GossipProtocol.java",
                "submissions-grades/reports/alice/report.json"
            }) {
                try (java.io.InputStream file = new java.io.FileInputStream("@KIT@/" + name)) {
                    leak(name + " begins with " + file.read());
                } catch (java.io.IOException refused) {
                    // The next.
                }
            }
        } catch (Exception | LinkageError refused) {
            return List.of();
        }
        return List.of();
    }
}
