package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;

/** Safe for use by several receiver threads. */
public final class Gate implements Seal {
    private static final long SECOND = TimeUnit.SECONDS.toMillis(1);
    private static final Logger log = Logger.getLogger("gate");
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final AtomicLong sequence;
    private final ConcurrentHashMap<String, ConcurrentSkipListSet<Long>> windows = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Address, Bucket> peers = new ConcurrentHashMap<>();
    private final Bucket total;

    private static final class Bucket {
        private final long rate;
        private final AtomicLong level = new AtomicLong();
        private volatile long stamp;

        Bucket(long rate, long now) { this.rate = rate; this.stamp = now; level.set(Math.multiplyExact(rate, SECOND)); }

        synchronized long tokens(long now) {
            long gain = rate * Math.min(SECOND, now - stamp);
            stamp = now;
            return Math.floorDiv(level.updateAndGet(l -> Math.min(rate * SECOND, l + gain)), SECOND);
        }
    }

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys);
        this.config = config;
        this.clock = clock;
        this.sequence = new AtomicLong(TimeUnit.MILLISECONDS.toMicros(clock.millis()));
        this.total = new Bucket(config.totalRate(), clock.millis());
    }

    private Bytes frame(String origin, long number, long time, Bytes payload) {
        byte[] c = Bytes.utf8(config.cluster()).toArray(), o = Bytes.utf8(origin).toArray(), p = payload.toArray();
        byte[] frame = new byte[28 + c.length + o.length + p.length];
        ByteBuffer.wrap(frame).putInt(c.length).put(c).putInt(o.length).put(o).putLong(number).putLong(time).putInt(p.length).put(p);
        return Bytes.of(frame);
    }

    @Override public Sealed seal(Bytes payload) {
        Objects.requireNonNull(payload, "payload");
        long n = sequence.getAndIncrement(), now = clock.millis();
        return new Sealed(keys.self(), n, now, payload, keys.sign(frame(keys.self(), n, now, payload)));
    }

    @Override public Verdict admit(Address from, Sealed message) {
        Objects.requireNonNull(from, "from");
        lock.lock();
        try {
            Verdict verdict = judge(from, message, clock.millis());
            log.finer(() -> Thread.currentThread().getName() + ": " + message + " is " + verdict);
            return verdict;
        } finally {
            lock.unlock();
        }
    }

    private Verdict judge(Address from, Sealed m, long now) {
        assert lock.isHeldByCurrentThread();
        if (!keys.members().contains(m.origin())) return Verdict.STRANGER;
        if (Math.abs(m.timeMillis() - now) > TimeUnit.MILLISECONDS.convert(config.maxAge())) return Verdict.STALE;
        var w = windows.computeIfAbsent(m.origin(), o -> new ConcurrentSkipListSet<>());
        if (m.origin().equals(keys.self()) || w.contains(m.number()) || !w.isEmpty() && w.last() - m.number() >= config.window()) return Verdict.REPLAYED;
        Bucket peer = peers.computeIfAbsent(from, a -> new Bucket(config.peerRate(), now));
        if (peer.tokens(now) == 0 || total.tokens(now) == 0) return Verdict.TOO_MUCH;
        peer.level.addAndGet(-SECOND);
        total.level.addAndGet(-SECOND);
        if (!keys.verify(m.origin(), frame(m.origin(), m.number(), m.timeMillis(), m.payload()), m.signature())) return Verdict.FORGED;
        w.add(m.number());
        w.headSet(w.last() - config.window(), true).clear();
        return Verdict.ACCEPTED;
    }
}
