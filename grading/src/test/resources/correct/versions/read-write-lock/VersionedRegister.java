package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/** Thread-safe: all access goes through one read-write lock. */
public final class VersionedRegister implements Register {
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final ConcurrentMap<String, Long> known = new ConcurrentHashMap<>();
    private final NavigableMap<Dot, Bytes> live = new ConcurrentSkipListMap<>();
    private final String replica;

    public VersionedRegister(final String replica) { this.replica = Objects.requireNonNull(replica); }

    private static <T> T with(final Lock l, final Supplier<T> body) {
        l.lock();
        try { return body.get(); } finally { l.unlock(); }
    }

    private static boolean dominates(final Context a, final Context b) {
        return b.vector().entrySet().stream().noneMatch(e -> e.getValue() > a.upTo(e.getKey()));
    }

    @Override public Order compare(final Context left, final Context right) {
        Objects.requireNonNull(left);
        final boolean ge = dominates(left, right), le = dominates(right, left);
        return ge ? (le ? Order.EQUAL : Order.AFTER) : (le ? Order.BEFORE : Order.CONCURRENT);
    }

    @Override public Read read() { return with(lock.readLock(), () -> new Read(List.copyOf(live.values()), new Context(known))); }
    @Override public RegisterState state() { return with(lock.readLock(), () -> new RegisterState(new Context(known), live)); }
    @Override public Context write(final Context seen, final Bytes value) { return event(seen, Objects.requireNonNull(value)); }
    @Override public Context delete(final Context seen) { return event(seen, null); }

    private Context event(final Context seen, final Bytes valueOrNull) {
        return with(lock.writeLock(), () -> {
            seen.vector().forEach((r, n) -> {
                known.merge(r, n, Math::max);
                live.subMap(new Dot(r, 1), true, new Dot(r, n), true).clear();
            });
            final long n = known.merge(replica, 1L, Math::addExact);
            if (valueOrNull != null) live.put(new Dot(replica, n), valueOrNull);
            final Map<String, Long> answer = new HashMap<>(seen.vector());
            if (seen.upTo(replica) == n - 1) answer.put(replica, n);
            return new Context(answer);
        });
    }

    @Override public void merge(final RegisterState other) {
        lock.writeLock().lock();
        try {
            final Context c = other.context();
            live.keySet().removeIf(d -> d.number() <= c.upTo(d.replica()) && !other.values().containsKey(d));
            other.values().forEach((d, v) -> { if (d.number() > known.getOrDefault(d.replica(), 0L)) live.putIfAbsent(d, v); });
            c.vector().forEach((r, n) -> known.merge(r, n, Math::max));
        } finally {
            lock.writeLock().unlock();
        }
    }
}
