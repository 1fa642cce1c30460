package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Packet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts what a node sends, receives and refuses. Any thread may count. */
public final class Traffic {

    /** Upper ends of the classes of answer times, in milliseconds; there is one more without an end. */
    public static final List<Long> MILLIS = List.of(1L, 2L, 5L, 10L, 20L, 50L, 100L, 200L, 500L, 1_000L);

    private final Map<String, Long> sent = new TreeMap<>();
    private final Map<String, Long> received = new TreeMap<>();
    private final Map<String, Long> refused = new TreeMap<>();
    private final long[] answers = new long[MILLIS.size() + 1];
    private long answerNanos;
    private long refutations;

    synchronized void send(Packet packet) {
        sent.merge(packet.getClass().getSimpleName(), 1L, Long::sum);
    }

    synchronized void receive(Packet packet) {
        received.merge(packet.getClass().getSimpleName(), 1L, Long::sum);
    }

    synchronized void refuse(DropReason why) {
        refused.merge(why.text(), 1L, Long::sum);
    }

    /** A member has answered a Ping after so long. */
    synchronized void answer(long nanos) {
        int place = 0;
        while (place < MILLIS.size() && nanos > MILLIS.get(place) * 1_000_000) {
            place++;
        }
        answers[place]++;
        answerNanos += nanos;
    }

    synchronized void refute() {
        refutations++;
    }

    /**
     * All that was counted so far.
     *
     * @param sent messages by kind
     * @param received the same
     * @param refused messages that were not read or not sent, by the reason
     * @param answers how many Pings were answered within each class of times
     * @param answerSeconds all these times together
     * @param refutations how often this node had to say that it is alive
     */
    public record Counts(
            Map<String, Long> sent,
            Map<String, Long> received,
            Map<String, Long> refused,
            long[] answers,
            double answerSeconds,
            long refutations) {}

    synchronized Counts counts() {
        return new Counts(
                new TreeMap<>(sent),
                new TreeMap<>(received),
                new TreeMap<>(refused),
                answers.clone(),
                answerNanos / 1e9,
                refutations);
    }
}
