package gossipkit.exercise.swim;

import gossipkit.swim.MemberId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The members about which there is news, oldest news first, and how often each was sent. */
final class NewsQueue {

    private final Map<MemberId, Integer> sends = new LinkedHashMap<>();

    void add(MemberId id) {
        sends.remove(id);
        sends.put(id, 0);
    }

    void remove(MemberId id) {
        sends.remove(id);
    }

    void countSend(MemberId id) {
        sends.computeIfPresent(id, (same, count) -> count + 1);
    }

    /** Whose turn it is. Only here is an update retired, and only if its turn has come. */
    Optional<MemberId> next(int sendsMax) {
        Iterator<Map.Entry<MemberId, Integer>> entries = sends.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<MemberId, Integer> entry = entries.next();
            if (entry.getValue() < sendsMax) {
                return Optional.of(entry.getKey());
            }
            entries.remove();
        }
        return Optional.empty();
    }
}
