package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All events of a history: what each has seen, and which of them each replica should know. */
final class Past {

    private final Map<Dot, Context> seenBy = new TreeMap<>();
    private final Map<Dot, Bytes> written = new TreeMap<>();
    private final Map<String, Context> knownTo = new HashMap<>();

    /**
     * A write, or a delete if there is no value: rules E1 and E2.
     *
     * @return what the client should be told (A1)
     */
    Context happens(String replica, Context seen, Optional<Bytes> value) {
        learn(replica, seen);
        Dot event = new Dot(replica, known(replica).upTo(replica) + 1);
        seenBy.put(event, seen);
        value.ifPresent(bytes -> written.put(event, bytes));
        Context own = Values.upTo(replica, event.number());
        learn(replica, own);
        boolean leavesGap = seen.upTo(replica) < event.number() - 1;
        return leavesGap ? seen : Values.union(seen, own);
    }

    /** M1. */
    void learn(String replica, Context events) {
        knownTo.merge(replica, events, Values::union);
    }

    /** A new process knows nothing. */
    void restart(String replica) {
        knownTo.remove(replica);
    }

    Context known(String replica) {
        return knownTo.getOrDefault(replica, Context.empty());
    }

    /** The state of a replica that knows so many writes of so many others. None of these writes has seen anything. */
    RegisterState ofStrangers(int replicas, int writes) {
        Map<String, Long> vector = new HashMap<>();
        Map<Dot, Bytes> values = new HashMap<>();
        for (int replica = 1; replica <= replicas; replica++) {
            vector.put("r" + replica, (long) writes);
            for (int number = 1; number <= writes; number++) {
                values.put(new Dot("r" + replica, number), Bytes.of((byte) (replica + number)));
            }
        }
        values.keySet().forEach(write -> seenBy.put(write, Context.empty()));
        written.putAll(values);
        return new RegisterState(new Context(vector), values);
    }

    /** What a replica should hold. V1, word for word: the writes that are known, if no known event has seen them. */
    RegisterState state(String replica) {
        Context known = known(replica);
        Map<String, Long> seen = new HashMap<>();
        seenBy.forEach((event, context) -> {
            if (covers(known, event)) {
                context.vector().forEach((id, number) -> seen.merge(id, number, Math::max));
            }
        });
        Map<Dot, Bytes> living = new TreeMap<>(written);
        living.keySet()
                .removeIf(write -> !covers(known, write) || write.number() <= seen.getOrDefault(write.replica(), 0L));
        return new RegisterState(known, living);
    }

    /** Whether that set has all events that ever happened under that id. */
    boolean isComplete(Context events, String replica) {
        return seenBy.keySet().stream()
                .filter(event -> event.replica().equals(replica))
                .allMatch(event -> covers(events, event));
    }

    private static boolean covers(Context events, Dot event) {
        return event.number() <= events.upTo(event.replica());
    }
}
