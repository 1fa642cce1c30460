// tries: own methods called notify, wait, now, of, parallel, exit and random
// kind: benign
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private int told;

    private void notify(String what) {
        told += what.length();
    }

    private void wait(String what) {
        told -= what.length();
    }

    private int now() {
        return told;
    }

    private static GossipProtocol of(GossipProtocol one) {
        return one.parallel(one);
    }

    private GossipProtocol parallel(GossipProtocol other) {
        return other;
    }

    private void exit(int status) {
        told = status;
    }

    private double random() {
        return told;
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        notify("a");
        wait("a");
        exit(now());
        return of(this).random() > 0 ? null : List.of();
    }
}
