package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.*;
import java.util.*;

public final class VersionedRegister implements Register {
    private final String id;
    private final Map<Dot, Bytes> values = new TreeMap<>();
    private Context known = Context.empty();

    public VersionedRegister(String id) {
        this.id = Objects.requireNonNull(id);
    }

    public Order compare(Context left, Context right) {
        Context both = join(left, right.vector());
        if (both.equals(left)) {
            return both.equals(right) ? Order.EQUAL : Order.AFTER;
        }
        return both.equals(right) ? Order.BEFORE : Order.CONCURRENT;
    }

    public Read read() {
        return new Read(List.copyOf(values.values()), known);
    }

    public Context write(Context seen, Bytes value) {
        Objects.requireNonNull(value);
        Context answer = delete(seen);
        values.put(new Dot(id, known.upTo(id)), value);
        return answer;
    }

    public Context delete(Context seen) {
        known = join(known, seen.vector());
        values.keySet().removeIf(dot -> has(seen, dot));
        long next = known.upTo(id) + 1;
        known = join(known, Map.of(id, next));
        return seen.upTo(id) == next - 1 ? join(seen, Map.of(id, next)) : seen;
    }

    public RegisterState state() {
        return new RegisterState(known, values);
    }

    public void merge(RegisterState other) {
        values.keySet().removeIf(dot -> has(other.context(), dot) && !other.values().containsKey(dot));
        other.values().forEach((dot, value) -> {
            if (!has(known, dot)) {
                values.put(dot, value);
            }
        });
        known = join(known, other.context().vector());
    }

    private static boolean has(Context context, Dot dot) {
        return dot.number() <= context.upTo(dot.replica());
    }

    private static Context join(Context context, Map<String, Long> more) {
        Map<String, Long> vector = new TreeMap<>(context.vector());
        more.forEach((replica, number) -> vector.merge(replica, number, Math::max));
        return new Context(vector);
    }
}
