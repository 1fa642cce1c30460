package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The updates that wait to be passed on, and how often each was sent (G2). */
final class NewsQueue {

    private static final int SENDS_PER_LOG_SIZE = 3;

    private record Entry(MemberUpdate claim, long arrival, int sends, long rank) {}

    private final View view;
    private final Dice dice;
    private final boolean written =
            Task.INDIRECT_PROBE.isWritten() || (Task.SUSPICION_TIMEOUT.isWritten() && Choice.QUEUE_IN_TASK_4.isOn());
    private final Map<MemberId, Entry> entries = new LinkedHashMap<>();
    private final NavigableSet<Entry> turns =
            new TreeSet<>(Comparator.comparingLong(Entry::rank).thenComparingLong(Entry::arrival));
    private long arrivals;

    NewsQueue(Context context) {
        view = context.view();
        dice = context.dice();
    }

    void add(MemberUpdate claim) {
        if (written) {
            put(claim, arrivals++, 0);
        }
    }

    void remove(MemberId id) {
        Entry entry = entries.remove(id);
        if (entry != null) {
            turns.remove(entry);
        }
    }

    /** Adds the updates that are next in turn, until the message has {@code size} updates or none is left. */
    void fill(Map<MemberId, MemberUpdate> message, int size) {
        Iterator<Entry> waiting = turns.iterator();
        while (message.size() < size && waiting.hasNext()) {
            Entry entry = waiting.next();
            if (isEnough(entry.sends())) {
                waiting.remove();
                entries.remove(entry.claim().id());
            } else {
                message.putIfAbsent(entry.claim().id(), entry.claim());
            }
        }
    }

    void countAsSent(MemberUpdate claim) {
        Entry entry = entries.get(claim.id());
        if (entry == null) {
            return;
        }
        if (isEnough(entry.sends() + 1) && !Choice.RETIREMENT.is("next-in-turn")) {
            remove(claim.id());
        } else {
            put(claim, entry.arrival(), entry.sends() + 1);
        }
    }

    /** A smaller n lowers the count, so an update can reach it without being sent. */
    void clusterShrank() {
        if (Choice.RETIREMENT.is("after-send-or-shrinking")) {
            turns.removeIf(entry -> isEnough(entry.sends()));
            entries.values().removeIf(entry -> isEnough(entry.sends()));
        }
    }

    private boolean isEnough(int sends) {
        return sends >= SENDS_PER_LOG_SIZE * view.logSize() && Task.METADATA_PROPAGATION.isWritten();
    }

    private void put(MemberUpdate claim, long arrival, int sends) {
        long rank = switch (Choice.NEWS_ORDER.chosen()) {
            case "least-sent" -> sends;
            case "most-sent" -> -sends;
            case "oldest" -> arrival;
            case "newest" -> -arrival;
            // The offset keeps an update that drew a high number from waiting for ever.
            case "random" -> (turns.isEmpty() ? 0 : turns.first().rank()) + dice.below(1000);
            default -> throw Choice.NEWS_ORDER.unhandled();
        };
        remove(claim.id());
        Entry entry = new Entry(claim, arrival, sends, rank);
        entries.put(claim.id(), entry);
        turns.add(entry);
    }
}
