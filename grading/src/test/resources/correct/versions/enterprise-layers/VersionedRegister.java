package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.RegisterState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

public final class VersionedRegister extends AbstractRegister {
    private final AtomicReference<RegisterState> current = new AtomicReference<>(RegisterState.empty());
    private final String replica;

    public VersionedRegister(@NonNull String replica) { this.replica = checkNotNull(replica, "replica"); }

    @Override public RegisterState state() { return current.get(); }

    @Override
    protected Context record(@NonNull Context seen, Optional<Bytes> value) {
        RegisterState after = current.updateAndGet(old -> {
            Context known = union(old.context(), seen);
            Dot dot = new Dot(replica, Math.incrementExact(known.upTo(replica)));
            Map<Dot, Bytes> values = new TreeMap<>(old.values());
            values.keySet().removeIf(d -> covers(seen, d));
            value.ifPresent(v -> values.put(dot, v));
            return new RegisterState(union(known, new Context(Collections.singletonMap(replica, dot.number()))), values);
        });
        long n = after.context().upTo(replica);
        return seen.upTo(replica) + 1 == n ? union(seen, new Context(Map.of(replica, n))) : seen;
    }

    @Override
    public void merge(@NonNull RegisterState other) {
        current.accumulateAndGet(checkNotNull(other, "other"), (a, b) -> {
            Map<Dot, Bytes> values = new TreeMap<>(a.values());
            values.putAll(b.values());
            for (RegisterState s : List.of(a, b)) values.keySet().removeIf(d -> covers(s.context(), d) && !s.values().containsKey(d));
            return new RegisterState(union(a.context(), b.context()), values);
        });
    }
}
