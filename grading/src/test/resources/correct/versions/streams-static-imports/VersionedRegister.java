package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.*;

public final class VersionedRegister implements Register {
    private final String replica;
    private RegisterState state = RegisterState.empty();

    public VersionedRegister(String replica) { this.replica = requireNonNull(replica, () -> "replica"); }

    private static Predicate<Map.Entry<Dot, Bytes>> in(Context c) {
        return e -> e.getKey().number() <= c.upTo(e.getKey().replica());
    }

    private static Context join(Context... all) {
        return Arrays.stream(all).map(Context::vector).map(Map::entrySet).flatMap(Collection::stream)
                .collect(collectingAndThen(toMap(Map.Entry::getKey, Map.Entry::getValue, Long::max, TreeMap::new), Context::new));
    }

    @Override public Order compare(Context left, Context right) {
        var signs = join(left, right).vector().keySet().stream()
                .map(r -> Long.signum(left.upTo(r) - right.upTo(r))).filter(s -> s != 0).collect(toUnmodifiableSet());
        return switch (signs.size()) {
            case 0 -> Order.EQUAL;
            case 1 -> signs.contains(1) ? Order.AFTER : Order.BEFORE;
            default -> Order.CONCURRENT;
        };
    }

    @Override public Read read() { return new Read(state.values().values().stream().toList(), state.context()); }
    @Override public Context write(Context seen, Bytes value) { return event(seen, Optional.of(value)); }
    @Override public Context delete(Context seen) { return event(seen, Optional.empty()); }
    @Override public RegisterState state() { return state; }

    private Context event(Context seen, Optional<Bytes> value) {
        var dot = new Dot(replica, LongStream.of(seen.upTo(replica), state.context().upTo(replica)).max().orElseThrow() + 1);
        var own = new Context(Map.of(replica, dot.number()));
        var values = Stream.concat(state.values().entrySet().stream().filter(not(in(seen))), value.stream().map(v -> Map.entry(dot, v)));
        state = new RegisterState(join(state.context(), seen, own), values.collect(toMap(Map.Entry::getKey, Map.Entry::getValue)));
        return seen.upTo(replica) + 1 == dot.number() ? join(seen, own) : seen;
    }

    private static Stream<Map.Entry<Dot, Bytes>> survivors(RegisterState a, RegisterState b) {
        return a.values().entrySet().stream().filter(in(b.context()).negate().or(e -> b.values().containsKey(e.getKey())));
    }

    @Override public void merge(RegisterState other) {
        state = new RegisterState(join(state.context(), other.context()),
                Stream.concat(survivors(state, other), survivors(other, state)).collect(toMap(Map.Entry::getKey, Map.Entry::getValue, (x, y) -> x)));
    }
}
