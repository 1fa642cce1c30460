package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Packet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Counts what a node sends, receives and refuses. Any thread may count. */
public final class Traffic {

    /** Upper ends of the classes of answer times, in milliseconds; there is one more without an end. */
    public static final List<Long> MILLIS = List.of(1L, 2L, 5L, 10L, 20L, 50L, 100L, 200L, 500L, 1_000L);

    private final Map<String, LongAdder> sent = new ConcurrentSkipListMap<>();
    private final Map<String, LongAdder> received = new ConcurrentSkipListMap<>();
    private final Map<String, LongAdder> refused = new ConcurrentSkipListMap<>();
    private final LongAdder[] answers = new LongAdder[MILLIS.size() + 1];
    private final LongAdder answerNanos = new LongAdder();
    private final LongAdder refutations = new LongAdder();

    Traffic() {
        for (int i = 0; i < answers.length; i++) {
            answers[i] = new LongAdder();
        }
    }

    void send(Packet packet) {
        add(sent, packet.getClass().getSimpleName());
    }

    void receive(Packet packet) {
        add(received, packet.getClass().getSimpleName());
    }

    void refuse(DropReason why) {
        add(refused, why.text());
    }

    private static void add(Map<String, LongAdder> to, String kind) {
        to.computeIfAbsent(kind, fresh -> new LongAdder()).increment();
    }

    /** A member has answered a Ping after so long. */
    void answer(long nanos) {
        int place = 0;
        while (place < MILLIS.size() && nanos > MILLIS.get(place) * 1_000_000) {
            place++;
        }
        answers[place].increment();
        answerNanos.add(nanos);
    }

    void refute() {
        refutations.increment();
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

    Counts counts() {
        long[] classes = new long[answers.length];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = answers[i].sum();
        }
        return new Counts(
                sums(sent), sums(received), sums(refused), classes, answerNanos.sum() / 1e9, refutations.sum());
    }

    private static Map<String, Long> sums(Map<String, LongAdder> counts) {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().sum(), Long::sum, TreeMap::new));
    }
}
