package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Order;
import java.util.Map;
import java.util.TreeMap;

/** What clients write in the checks, and what they have seen. */
public final class Values {

    public static final Bytes ONE = Bytes.of((byte) 1);
    public static final Bytes TWO = Bytes.of((byte) 2);
    public static final Bytes THREE = Bytes.of((byte) 3);

    /** What a client has seen that has seen nothing. */
    public static final Context NOTHING = Context.empty();

    private Values() {}

    /** All events of that replica up to that number. */
    public static Context upTo(String replica, long number) {
        return new Context(Map.of(replica, number));
    }

    /** Rule C1. */
    public static Order order(Context left, Context right) {
        if (hasMore(left, right)) {
            return hasMore(right, left) ? Order.CONCURRENT : Order.AFTER;
        }
        return hasMore(right, left) ? Order.BEFORE : Order.EQUAL;
    }

    static boolean hasMore(Context one, Context other) {
        return one.vector().entrySet().stream().anyMatch(entry -> entry.getValue() > other.upTo(entry.getKey()));
    }

    static Context union(Context one, Context other) {
        Map<String, Long> vector = new TreeMap<>(one.vector());
        other.vector().forEach((replica, number) -> vector.merge(replica, number, Math::max));
        return new Context(vector);
    }
}
