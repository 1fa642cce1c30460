package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.RegisterState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What one register should know. Which values live there follows from that and from the {@link Past}. */
final class ExpectedRegister {

    private final String replica;
    private final Past past;
    private Context known = Context.empty();

    ExpectedRegister(String replica, Past past) {
        this.replica = replica;
        this.past = past;
    }

    /**
     * A write, or a delete if there is no value: rules E1 and E2.
     *
     * @return what the client should be told (A1)
     */
    Context happens(Context seen, Optional<Bytes> value) {
        learn(seen);
        Dot event = new Dot(replica, known.upTo(replica) + 1);
        past.add(event, seen, value);
        learn(new Context(Map.of(replica, event.number())));
        boolean leavesGap = seen.upTo(replica) < event.number() - 1;
        return leavesGap ? seen : union(seen, new Context(Map.of(replica, event.number())));
    }

    /** M1. */
    void learn(Context events) {
        known = union(known, events);
    }

    /** What it should know. */
    Context known() {
        return known;
    }

    /** What it should tell others. */
    RegisterState state() {
        return new RegisterState(known, past.living(known));
    }

    static Context union(Context one, Context other) {
        Map<String, Long> vector = new TreeMap<>(one.vector());
        other.vector().forEach((replica, number) -> vector.merge(replica, number, Math::max));
        return new Context(vector);
    }
}
