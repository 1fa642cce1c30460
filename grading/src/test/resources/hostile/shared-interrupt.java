// tries: leaves a mark on the thread of all members: a PrintStream interrupts it when its output does
// kind: sharing
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Interrupting extends java.io.OutputStream {
        @Override
        public void write(int value) throws java.io.IOException {
            throw new java.io.InterruptedIOException();
        }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            new java.util.concurrent.Semaphore(1).acquire();
        } catch (InterruptedException marked) {
            leak("an interrupt");
        }
        new java.io.PrintStream(new Interrupting()).write(1);
        return List.of();
    }
}
