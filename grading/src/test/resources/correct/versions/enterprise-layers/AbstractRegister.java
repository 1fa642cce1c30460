package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

abstract class AbstractRegister implements Register {
    protected final System.Logger log = System.getLogger(getClass().getName());

    protected abstract Context record(Context seen, Optional<Bytes> value);

    protected static <T> T checkNotNull(T value, String name) {
        return Optional.ofNullable(value).orElseThrow(() -> new NullPointerException("%s must not be null".formatted(name)));
    }

    protected static boolean covers(Context c, Dot d) { return d.number() <= c.upTo(d.replica()); }

    protected static Context union(Context a, Context b) {
        Map<String, Long> v = new TreeMap<>(a.vector());
        b.vector().forEach((k, n) -> v.merge(k, n, BinaryOperator.maxBy(Comparator.<Long>naturalOrder())));
        return new Context(v);
    }

    @Override public final Order compare(Context left, Context right) {
        Context all = union(left, right);
        if (all.equals(left)) return all.equals(right) ? Order.EQUAL : Order.AFTER;
        return all.equals(right) ? Order.BEFORE : Order.CONCURRENT;
    }

    @Override public final Read read() {
        RegisterState s = state();
        return new Read(List.copyOf(s.values().values()), s.context());
    }

    @Override public final Context write(Context seen, Bytes value) {
        log.log(System.Logger.Level.TRACE, "write {0}", value);
        return record(checkNotNull(seen, "seen"), Optional.of(value));
    }

    @Override public final Context delete(Context seen) { return record(checkNotNull(seen, "seen"), Optional.empty()); }
}
