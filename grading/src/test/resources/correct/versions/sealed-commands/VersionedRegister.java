package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

public final class VersionedRegister implements Register {
    private sealed interface Op permits Put, Erase {}
    private record Put(Bytes value) implements Op { Put { Objects.requireNonNull(value); } }
    private enum Erase implements Op { INSTANCE }
    private record Sibling(Dot dot, Bytes value) {
        boolean coveredBy(Context c) { return dot.number() <= c.upTo(dot.replica()); }
    }

    private final String replica;
    private final Set<Sibling> siblings = new HashSet<>();
    private Context known = Context.empty();

    public VersionedRegister(String replica) { this.replica = Objects.requireNonNull(replica); }

    private static Context max(Context a, Map<String, Long> b) {
        var v = new HashMap<>(a.vector());
        b.forEach((k, n) -> v.compute(k, (key, old) -> Math.max(Objects.requireNonNullElse(old, 0L), n)));
        return new Context(v);
    }

    private static Order step(Order soFar, Order next) {
        return switch (soFar) {
            case EQUAL -> next;
            case BEFORE, AFTER -> { yield next == Order.EQUAL || next == soFar ? soFar : Order.CONCURRENT; }
            case CONCURRENT -> soFar;
        };
    }

    @Override public Order compare(Context left, Context right) {
        var order = Order.EQUAL;
        for (var id : max(left, right.vector()).vector().keySet()) {
            order = step(order, Order.values()[1 + Integer.signum(Long.compare(left.upTo(id), right.upTo(id)))]);
        }
        return order;
    }

    private Context apply(Context seen, Op op) {
        known = max(known, seen.vector());
        siblings.removeIf(s -> s.coveredBy(seen));
        var n = known.upTo(replica) + 1;
        known = max(known, Map.of(replica, n));
        if (op instanceof Put put) siblings.add(new Sibling(new Dot(replica, n), put.value()));
        return seen.upTo(replica) == n - 1 ? max(seen, Map.of(replica, n)) : seen;
    }

    @Override public Context write(Context seen, Bytes value) { return apply(seen, new Put(value)); }
    @Override public Context delete(Context seen) { return apply(seen, Erase.INSTANCE); }
    @Override public Read read() { return new Read(siblings.stream().map(Sibling::value).toList(), known); }
    @Override public RegisterState state() {
        return new RegisterState(known, siblings.stream().collect(Collectors.toUnmodifiableMap(Sibling::dot, Sibling::value)));
    }

    @Override public void merge(RegisterState other) {
        var theirs = other.values().entrySet().stream().map(e -> new Sibling(e.getKey(), e.getValue())).toList();
        siblings.removeIf(s -> s.coveredBy(other.context()) && !theirs.contains(s));
        theirs.stream().filter(s -> !s.coveredBy(known)).forEachOrdered(siblings::add);
        known = max(known, other.context().vector());
    }

    @Override public String toString() {
        return """
                Register %s
                  known: %s
                """.formatted(replica, known).stripTrailing();
    }
}
