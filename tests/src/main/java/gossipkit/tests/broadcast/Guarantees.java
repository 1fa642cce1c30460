package gossipkit.tests.broadcast;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.broadcast.harness.Graph;
import gossipkit.tests.broadcast.harness.Link;
import gossipkit.tests.broadcast.harness.ObservedCluster;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Example;

/**
 * What a broadcast tree is for. The limits follow from F1 to F4. The only luck is in the numbers of a member's messages:
 * two of 30 are equal with a probability below 30² / 2^65.
 */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final double EQUAL_NUMBERS = 3e-17;

    /** Enough for a message to go through the tree, and to be announced. Too short for a Graft. */
    private static final Duration SOON = Duration.ofMillis(250);

    /** Several times what any repair in these runs takes. */
    private static final Duration REPAIRED = Duration.ofSeconds(5);

    /** Ids of several messages travel together, and one is waiting when the first Graft arrives, after 560 ms. */
    private static final Duration BUSY = Duration.ofMillis(45);

    private static final int BUSY_MESSAGES = 14;

    /** node5 has three ways to node1: through node2, through node3, and through node4. Each is slower than the last. */
    private static final Graph THREE_WAYS =
            new Graph(List.of(0, 0, 0, 1), List.of(new Link(3, 5), new Link(4, 5)), List.of(0, 0, 1, 2));

    @Example
    @Check(
            rules = {},
            falseAlarm = EQUAL_NUMBERS)
    void everyMessageIsDeliveredOnce() {
        ObservedCluster.after(Graph.ring(3), cluster -> {
                    cluster.broadcast(1, REPAIRED);
                    cluster.repeat(1, REPAIRED);
                })
                .wrongDeliveries("when one of 3 members says the same thing twice")
                .demandNone();
        ObservedCluster.after(Graph.line(3), cluster -> {
                    cluster.broadcast(1, SOON);
                    cluster.restart(1);
                    cluster.broadcast(1, REPAIRED);
                })
                .wrongDeliveries("when one of 3 members speaks before and after a restart")
                .demandNone();
        ObservedCluster.after(Graph.complete(4), cluster -> {
                    List.of(1, 2, 3, 4).forEach(speaker -> cluster.broadcast(speaker, Duration.ZERO));
                    cluster.pass(SOON);
                    cluster.broadcast(1, REPAIRED);
                })
                .wrongDeliveries("when 4 members speak at once")
                .demandNone();
    }

    @Example
    @Check(
            rules = {},
            falseAlarm = EQUAL_NUMBERS)
    void aCrashLosesNoMessage() {
        ObservedCluster.after(THREE_WAYS, cluster -> {
                    cutTheTree(cluster);
                    cluster.broadcast(1, REPAIRED);
                })
                .missingDeliveries("when node2 crashes, through which node5 gets its messages")
                .demandNone();
        for (int holder : List.of(3, 4)) {
            ObservedCluster.after(THREE_WAYS, cluster -> {
                        cutTheTree(cluster);
                        cluster.broadcast(1, SOON);
                        cluster.crash(holder);
                        cluster.pass(REPAIRED);
                    })
                    .missingDeliveries("when node2 crashes, and node" + holder + " crashes before node5 can ask it")
                    .demandNone();
        }
        ObservedCluster.after(Graph.complete(3), cluster -> {
                    cluster.broadcast(2, SOON);
                    cluster.crash(2);
                    for (int message = 0; message < BUSY_MESSAGES; message++) {
                        cluster.broadcast(1, BUSY);
                    }
                    cluster.pass(REPAIRED);
                })
                .missingDeliveries("when node2 crashes, and node1 speaks " + BUSY_MESSAGES + " times in a row")
                .demandNone();
    }

    @Example
    @Check(
            rules = {},
            falseAlarm = EQUAL_NUMBERS)
    void theTreeIsMended() {
        ObservedCluster.after(THREE_WAYS, cluster -> {
                    cutTheTree(cluster);
                    cluster.broadcast(1, REPAIRED);
                    cluster.broadcast(1, REPAIRED);
                    cluster.broadcast(1, SOON);
                })
                .membersWaiting("members that lack the third message after a crash " + SOON.toMillis()
                        + " ms after it was sent")
                .demandNone();
    }

    /** A flood costs 25 payloads here. Announcing each message over each link, both ways, costs 30 ids. */
    @Example
    @Check(
            rules = {},
            falseAlarm = EQUAL_NUMBERS)
    void aBroadcastIsCheap() {
        ObservedCluster settled = ObservedCluster.after(Graph.complete(6), cluster -> {
            List.of(1, 2, 3, 4, 5).forEach(speaker -> cluster.broadcast(speaker, SOON));
            cluster.pass(REPAIRED);
            cluster.broadcast(6, REPAIRED);
        });
        String last = "the last broadcast among 6 members that are all linked";
        settled.payloads(last).demandAtMost(10, "5");
        settled.overhead(last).demandAtMost(60, "at most 20");
    }

    private static void cutTheTree(ObservedCluster cluster) {
        cluster.broadcast(1, SOON);
        cluster.crash(2);
    }
}
