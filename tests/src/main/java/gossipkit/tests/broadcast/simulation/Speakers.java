package gossipkit.tests.broadcast.simulation;

import gossipkit.net.Bytes;
import gossipkit.sim.Cluster;
import gossipkit.tests.protocol.Nodes;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/**
 * One member after the other says something to all.
 *
 * @param <P> what runs in a process
 */
final class Speakers<P> {

    private static final Duration NEXT = Duration.ofSeconds(3);

    private final Cluster<P> cluster;
    private final BiFunction<P, Bytes, List<?>> broadcast;
    private final SplittableRandom random = new SplittableRandom(1);
    private int messages;

    /** @param broadcast the call, and what becomes of its actions */
    Speakers(Cluster<P> cluster, BiFunction<P, Bytes, List<?>> broadcast) {
        this.cluster = cluster;
        this.broadcast = broadcast;
    }

    /** The first one speaks then, the next ones at equal distances. */
    void begin(Duration first) {
        cluster.at(first, this::speak);
    }

    private void speak() {
        List<Integer> running = Nodes.running(cluster);
        if (!running.isEmpty()) {
            messages++;
            int speaker = running.get(messages == 1 ? 0 : random.nextInt(running.size()));
            Bytes news = Bytes.utf8("news " + messages);
            cluster.call(speaker, "broadcast(" + news + ")", member -> broadcast.apply(member, news));
        }
        begin(Duration.ofMillis(cluster.nowMillis()).plus(NEXT));
    }
}
