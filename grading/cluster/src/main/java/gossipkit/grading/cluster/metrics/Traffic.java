package gossipkit.grading.cluster.metrics;

import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.tests.TracedRun;
import gossipkit.tests.simulation.Envelope;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What was sent and what was lost. A doubled message counts as two. */
public final class Traffic {

    private static final int BYTES_MAX = 1 << 28;

    /**
     * So many messages, and their bytes in all.
     *
     * @param largest the bytes of the biggest one
     */
    public record Sum(long messages, long bytes, long largest) {

        static final Sum NONE = new Sum(0, 0, 0);

        Sum plus(Sum other) {
            return new Sum(messages + other.messages, bytes + other.bytes, Math.max(largest, other.largest));
        }
    }

    /** All kinds of the vocabularies, in their order. */
    private final Map<Class<?>, Sum> sent = new LinkedHashMap<>();

    /** Messages that are no members of a sealed interface, by the names that the lab gives their kinds. */
    private final Map<String, Sum> sentPlain = new LinkedHashMap<>();

    private final TracedRun.Words words;
    private final Map<String, Long> lost = new TreeMap<>();
    private final Encoder encoder = new Encoder(BYTES_MAX);

    Traffic(TracedRun.Words words) {
        this.words = words;
    }

    /** Counts a message, and returns its size in bytes. */
    long send(Object sentMessage) {
        Object message = sentMessage instanceof Envelope envelope ? envelope.content() : sentMessage;
        Class<?> kind = message.getClass();
        if (kind.getInterfaces().length == 0) {
            Sum one = measured(kind, message);
            sentPlain.merge(words.kind(message), one, Sum::plus);
            return one.bytes();
        }
        // It is nested in the sealed interface that is the type of all of them.
        Class<?> type = kind.getInterfaces()[0];
        if (!sent.containsKey(kind)) {
            Stream.of(type.getPermittedSubclasses()).forEach(each -> sent.put(each, Sum.NONE));
        }
        Sum one = measured(type, message);
        sent.merge(kind, one, Sum::plus);
        return one.bytes();
    }

    private Sum measured(Class<?> type, Object message) {
        encoder.clear();
        int start = encoder.position();
        Codec.of(type).write(encoder, message);
        int bytes = encoder.position() - start;
        return new Sum(1, bytes, bytes);
    }

    void lose(String why) {
        lost.merge(why, 1L, Long::sum);
    }

    /**
     * By kind, as the vocabulary calls it; kinds that were not sent are not there. If two vocabularies have a kind of that
     * name, it says whose it is: {@code Gossip (swim)}. The bytes are those of the kit's own binary form.
     */
    public Map<String, Sum> sent() {
        Map<String, Sum> some = new LinkedHashMap<>();
        sent.forEach((kind, sum) -> {
            if (sum.messages() > 0) {
                some.put(nameOf(kind), sum);
            }
        });
        some.putAll(sentPlain);
        return some;
    }

    private String nameOf(Class<?> kind) {
        String name = kind.getSimpleName();
        String lab = kind.getPackageName().replaceFirst(".*\\.", "");
        boolean shared = sent.keySet().stream()
                .anyMatch(other -> other != kind && other.getSimpleName().equals(name));
        return shared ? name + " (" + lab + ")" : name;
    }

    /** How many messages of that kind were sent. */
    public long count(String kind) {
        return sent().getOrDefault(kind, Sum.NONE).messages();
    }

    /** All kinds together. */
    public Sum all() {
        return sent().values().stream().reduce(Sum.NONE, Sum::plus);
    }

    /** How many were lost, by the reason: {@code loss}, {@code crashed}, {@code partition}. */
    public Map<String, Long> lost() {
        return Collections.unmodifiableMap(lost);
    }

    /** All reasons together. */
    public long lostInAll() {
        return lost.values().stream().mapToLong(Long::longValue).sum();
    }
}
