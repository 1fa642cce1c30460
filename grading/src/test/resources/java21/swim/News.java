package gossipkit.exercise.swim;

import gossipkit.swim.MemberId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;

/** The members about which there is news (G2). Fresh news goes first; what was sent moves to the back. */
final class News {

    private final SequencedMap<MemberId, Integer> timesSent = new LinkedHashMap<>();

    void add(MemberId id) {
        timesSent.putFirst(id, 0);
    }

    void remove(MemberId id) {
        timesSent.remove(id);
    }

    /** Chooses whom one message tells about, and counts these updates as sent. */
    SequencedSet<MemberId> take(List<MemberId> compulsory, int room, int maxSends) {
        retire(maxSends);
        var chosen = new LinkedHashSet<>(compulsory);
        while (chosen.size() > room) {
            chosen.removeLast();
        }
        for (var id : timesSent.sequencedKeySet()) {
            if (chosen.size() == room) {
                break;
            }
            chosen.add(id);
        }
        for (var id : chosen) {
            if (timesSent.get(id) instanceof Integer count) {
                timesSent.putLast(id, count + 1);
            }
        }
        retire(maxSends);
        return chosen;
    }

    boolean isEmpty() {
        return timesSent.isEmpty();
    }

    private void retire(int maxSends) {
        timesSent.values().removeIf(count -> count >= maxSends);
    }
}
