package gossipkit.tests.broadcast;

import static gossipkit.tests.broadcast.Guarantees.REPAIRED;
import static gossipkit.tests.broadcast.Guarantees.SOON;

import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.broadcast.harness.Graph;
import gossipkit.tests.broadcast.harness.Link;
import gossipkit.tests.broadcast.harness.ObservedCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Cluster runs for the {@link Guarantees}, in which members crash unnoticed while messages are in transit. An IHave
 * announces message ids, a Graft asks for a message, and a message's origin is the member that broadcast it.
 */
final class CrashRuns {

    /** Exposes a subject that allows at most 64 ids in an IHave, or waits for at most 64 messages. */
    static final int BURST = 70;

    // A Graph takes the parent of each member from node2 on (0 is node1), more links, and extra delays in ms.
    /** node2 is linked with all. Without it, node5 is two links from node1, by two ways. Each link takes 125 ms. */
    private static final Graph SLOW_WHEEL = new Graph(
            List.of(0, 1, 1, 1),
            List.of(new Link(1, 3), new Link(1, 4), new Link(3, 5), new Link(4, 5)),
            Collections.nCopies(5, 60));

    /** On the slow wheel, all waits run out before the answer to the first Graft comes. */
    private static final BroadcastSettings SHORT_TIMEOUTS = BroadcastSettings.defaults()
            .withAnnounceDelay(Duration.ofMillis(300))
            .withGraftTimeout(Duration.ofMillis(200))
            .withRetryTimeout(Duration.ofMillis(50));

    /** node6 reaches node1 through each of node2 to node5. Each way is slower than the last. */
    private static final Graph FOUR_WAYS = new Graph(
            List.of(0, 0, 0, 0, 1), List.of(new Link(3, 6), new Link(4, 6), new Link(5, 6)), List.of(0, 0, 1, 2, 3));

    private CrashRuns() {}

    /** node2 crashes among 4 broadcasts. Each IHave to node6, sorted by origin, has 2 missing ids in the middle. */
    static ObservedCluster inABurst() {
        return ObservedCluster.after(FOUR_WAYS, cluster -> {
            cluster.broadcast(1, SOON);
            cluster.broadcast(1, Duration.ZERO);
            cluster.broadcast(4, Duration.ofMillis(25));
            cluster.crash(2);
            cluster.broadcast(3, Duration.ZERO);
            cluster.broadcast(3, REPAIRED);
        });
    }

    /** Three peers announce two messages to node6. Two of these peers crash before node6 asks them. */
    static ObservedCluster ofAllHoldersBut(int survivor) {
        return ObservedCluster.after(FOUR_WAYS, cluster -> {
            cluster.broadcast(1, SOON);
            cluster.crash(2);
            cluster.broadcast(1, Duration.ZERO);
            cluster.broadcast(1, SOON);
            IntStream.of(3, 4, 5).filter(holder -> holder != survivor).forEach(cluster::crash);
            cluster.pass(REPAIRED);
        });
    }

    /** node2 crashes while a whole burst is on its way to it. */
    static ObservedCluster inALongBurst() {
        return ObservedCluster.after(Graph.complete(3), cluster -> {
            cluster.broadcast(2, SOON);
            IntStream.range(0, BURST).forEach(message -> cluster.broadcast(1, Duration.ZERO));
            cluster.crash(2);
            cluster.pass(REPAIRED);
        });
    }

    /** node2 crashes. A message fetched by a Graft must be announced again, and two of its announcers answer late. */
    static ObservedCluster withSlowLinks() {
        return ObservedCluster.after(SLOW_WHEEL, SHORT_TIMEOUTS, cluster -> {
            cluster.broadcast(2, Duration.ofSeconds(1));
            cluster.broadcast(1, Duration.ZERO);
            cluster.crash(2);
            cluster.broadcast(1, REPAIRED);
        });
    }
}
