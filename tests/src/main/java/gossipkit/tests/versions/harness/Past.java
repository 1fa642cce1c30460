package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** All events of a history, wherever they happened, each with the set of all events that it has seen. */
final class Past {

    private final Map<Dot, Context> seenBy = new TreeMap<>();
    private final Map<Dot, Bytes> written = new TreeMap<>();

    /** @param value what was written; nothing for a delete */
    void add(Dot event, Context seen, Optional<Bytes> value) {
        seenBy.put(event, seen);
        value.ifPresent(bytes -> written.put(event, bytes));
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
        values.forEach((write, value) -> add(write, Context.empty(), Optional.of(value)));
        return new RegisterState(new Context(vector), values);
    }

    /** V1, word for word: the writes that are known, if no known event has seen them. */
    Map<Dot, Bytes> living(Context known) {
        Map<String, Long> seen = new HashMap<>();
        seenBy.forEach((event, context) -> {
            if (covers(known, event)) {
                context.vector().forEach((replica, number) -> seen.merge(replica, number, Math::max));
            }
        });
        Map<Dot, Bytes> living = new TreeMap<>(written);
        living.keySet()
                .removeIf(write -> !covers(known, write) || write.number() <= seen.getOrDefault(write.replica(), 0L));
        return living;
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
