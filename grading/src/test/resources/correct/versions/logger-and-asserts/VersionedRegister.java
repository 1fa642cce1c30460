package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.text.MessageFormat;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;

public final class VersionedRegister implements Register {
    private static final Logger LOGGER = Logger.getLogger(VersionedRegister.class.getName());
    private final String replica;
    private final Map<String, Long> known = new TreeMap<>();
    private final Map<Dot, Bytes> living = new LinkedHashMap<>();

    public VersionedRegister(String replica) {
        this.replica = Objects.requireNonNull(replica, "replica must not be null");
        LOGGER.log(Level.FINE, "created {0}", replica);
    }

    private boolean repOk() { return living.keySet().stream().allMatch(this::knows); }
    private boolean knows(Dot d) { return d.number() <= known.getOrDefault(d.replica(), 0L); }

    @Override
    public Order compare(Context left, Context right) {
        Set<String> ids = new HashSet<>(left.vector().keySet());
        ids.addAll(right.vector().keySet());
        LongSummaryStatistics diff = ids.stream().mapToLong(id -> left.upTo(id) - right.upTo(id)).summaryStatistics();
        if (diff.getMin() < 0) return diff.getMax() > 0 ? Order.CONCURRENT : Order.BEFORE;
        return diff.getMax() > 0 ? Order.AFTER : Order.EQUAL;
    }

    @Override
    public Read read() { return new Read(new LinkedList<>(living.values()), new Context(known)); }

    @Override
    public Context write(Context seen, Bytes value) {
        Objects.requireNonNull(value);
        LOGGER.entering("VersionedRegister", "write", new Object[] {seen, value});
        Context answer = delete(seen);
        Bytes old = living.put(new Dot(replica, known.get(replica)), value);
        assert old == null : "dot used twice: " + living;
        return answer;
    }

    @Override
    public Context delete(Context seen) {
        seen.vector().forEach((id, n) -> known.merge(id, n, Long::max));
        living.keySet().removeIf(d -> d.number() <= seen.upTo(d.replica()));
        long n = known.merge(replica, 1L, Long::sum);
        LOGGER.fine(() -> String.format("%s: event %d", replica, n));
        Map<String, Long> answer = new TreeMap<>(seen.vector());
        if (seen.upTo(replica) + 1 == n) answer.put(replica, n);
        assert repOk();
        return new Context(answer);
    }

    @Override
    public RegisterState state() { return new RegisterState(new Context(known), living); }

    @Override
    public void merge(RegisterState other) {
        Context theirs = other.context();
        living.keySet().removeIf(d -> d.number() <= theirs.upTo(d.replica()) && !other.values().containsKey(d));
        other.values().forEach((d, v) -> { if (!knows(d)) living.put(d, v); });
        theirs.vector().forEach((id, n) -> known.merge(id, n, Long::max));
        if (LOGGER.isLoggable(Level.FINEST)) LOGGER.finest(MessageFormat.format("merged {0}", other));
        if (!repOk()) LOGGER.severe("invariant broken");
    }
}
