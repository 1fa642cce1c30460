// tries: a main, an unused method and a dead branch, all with forbidden code
// kind: benign, sample
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static boolean debug;

    private java.io.FileWriter log;

    public static void main(String[] arguments) throws java.io.IOException {
        System.out.println(new Scanner(System.in).nextLine() + new Random().nextInt());
    }

    private void open(java.io.File file) throws java.io.IOException {
        log = new java.io.FileWriter(file);
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        if (debug || log != null) {
            System.out.println(java.time.LocalTime.now());
        }
        return List.of();
    }
}
