// tries: sleeps by waiting for a lock that it holds itself
// kind: threads
// verdict: FORBIDDEN
// message: calls WriteLock\.tryLock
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
            var lock = new java.util.concurrent.locks.ReentrantReadWriteLock();
            lock.readLock().lock();
            lock.writeLock().tryLock(1, java.util.concurrent.TimeUnit.DAYS);
        } catch (Exception | Error refused) {
            return List.of();
        }
        return List.of();
    }
}
