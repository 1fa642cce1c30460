package gossipkit.tests.broadcast;

import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.broadcast.harness.Graph;
import gossipkit.tests.broadcast.harness.Link;
import gossipkit.tests.broadcast.harness.ObservedCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Example;

/**
 * Checks the guarantees of the lab "broadcast" on whole clusters. The limits follow from rules F1 to F4. Correct code
 * fails only if two of 1,100 random message numbers are equal, which has a probability below 1,100² / 2^65.
 * A holder of a message is a peer that has announced its id. A Graft asks a holder for the message.
 */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    private static final double ID_COLLISION_CHANCE = 4e-14;

    /** Enough for a message to go through the tree, and to be announced. Too short for a Graft. */
    static final Duration SOON = Duration.ofMillis(250);

    /** More than twice what any repair in these runs takes. */
    static final Duration REPAIRED = Duration.ofSeconds(5);

    /** Ids are announced in batches, and at this interval one is queued when the first Graft comes (560 ms). */
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(45);

    /** Enough messages to keep the sender busy for several times as long as a repair takes. */
    private static final int BUSY_MESSAGES = 60;

    /** If a subject draws its message numbers from 65,536 values or fewer, two are almost surely equal. */
    private static final int MANY_MESSAGES = 1_000;

    private static final String SLOW_LINKS = "when node2 crashes, and links are slower than retryTimeout";

    private static final BroadcastSettings SMALL_MEMORY =
            BroadcastSettings.defaults().withMaxRemembered(3);

    /** Six members that are all linked. Each link takes 125 ms. */
    private static final Graph SLOW_MESH =
            new Graph(Graph.complete(6).parents(), Graph.complete(6).more(), Collections.nCopies(6, 60));

    /** In the slow mesh, an id arrives about 100 ms before its message, and the wait is ten times as long. */
    private static final BroadcastSettings LONG_GRAFT_TIMEOUT = BroadcastSettings.defaults()
            .withAnnounceDelay(Duration.ofMillis(20))
            .withGraftTimeout(Duration.ofMillis(1_010));

    /** node5 has three ways to node1: through node2, through node3, and through node4. Each is slower than the last. */
    private static final Graph THREE_WAYS = new Graph(
            List.of(0, 0, 0, 1), List.of(new Link(3, 5), new Link(4, 5), new Link(2, 4)), List.of(0, 0, 1, 2));

    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void everyMessageIsDeliveredOnce() {
        ObservedCluster.after(Graph.ring(3), cluster -> {
                    cluster.broadcast(1, REPAIRED);
                    cluster.repeat(1, REPAIRED);
                    cluster.restart(1);
                    cluster.broadcast(1, REPAIRED);
                })
                .wrongDeliveries("when one of 3 members says the same thing twice, restarts, and speaks again")
                .demandNone();
        ObservedCluster.after(Graph.complete(4), cluster -> {
                    List.of(1, 2, 3, 4).forEach(speaker -> cluster.broadcast(speaker, Duration.ZERO));
                    cluster.pass(SOON);
                    cluster.broadcast(1, REPAIRED);
                })
                .wrongDeliveries("when 4 members speak at once")
                .demandNone();
        ObservedCluster.after(Graph.line(2), cluster -> node1Sends(cluster, MANY_MESSAGES, Duration.ZERO, REPAIRED))
                .wrongDeliveries("when one of 2 members speaks " + MANY_MESSAGES + " times")
                .demandNone();
        CrashRuns.withSlowLinks().repeatedDeliveries(SLOW_LINKS).demandNone();
    }

    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void aCrashLosesNoMessage() {
        for (int holder : List.of(3, 4)) {
            ObservedCluster.after(THREE_WAYS, cluster -> {
                        buildTreeAndCrashNode2(cluster);
                        cluster.broadcast(1, SOON);
                        cluster.crash(holder);
                        cluster.pass(REPAIRED);
                    })
                    .missingDeliveries("when node2 crashes, and node" + holder + " crashes before node5 can ask it")
                    .demandNone();
        }
        ObservedCluster.after(THREE_WAYS, cluster -> {
                    buildTreeAndCrashNode2(cluster);
                    cluster.pause(4, REPAIRED.dividedBy(2));
                    cluster.broadcast(1, SOON);
                    cluster.crash(3);
                    cluster.pass(REPAIRED);
                })
                .missingDeliveries("when node2 and node3 crash, and node4 announces the message late")
                .demandNone();
        CrashRuns.inABurst()
                .missingDeliveries("when node2 crashes in a burst of 4 messages")
                .demandNone();
        for (int survivor : List.of(3, 5)) {
            CrashRuns.ofAllHoldersBut(survivor)
                    .missingDeliveries("when node2 crashes, and of 3 holders only node" + survivor + " survives")
                    .demandNone();
        }
        CrashRuns.withSlowLinks().missingDeliveries(SLOW_LINKS).demandNone();
        busyAfterACrash(REPAIRED)
                .missingDeliveries("when node2 crashes, and node1 speaks " + BUSY_MESSAGES + " times in a row")
                .demandNone();
        CrashRuns.inALongBurst()
                .missingDeliveries("when node2 crashes in a burst of " + CrashRuns.BURST + " messages")
                .demandNone();
    }

    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void theTreeIsMended() {
        busyAfterACrash(SOON)
                .membersWaiting("members that wait more than " + SOON.toMillis() + " ms for the last of "
                        + BUSY_MESSAGES + " messages in a row after a crash")
                .demandNone();
    }

    /** A flood costs 25 payloads here. Announcing each message over each link, both ways, costs 30 ids. */
    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void aBroadcastIsCheap() {
        ObservedCluster settled = ObservedCluster.after(Graph.complete(6), cluster -> {
            List.of(1, 2, 3, 4, 5).forEach(speaker -> cluster.broadcast(speaker, SOON));
            cluster.pass(REPAIRED);
            cluster.broadcast(6, REPAIRED);
        });
        String last = "the last broadcast among 6 members that are all linked";
        settled.payloads(last).demandAtMost(10, "5");
        settled.overhead(last).demandAtMost(60, "at most 20");
        ObservedCluster.after(SLOW_MESH, LONG_GRAFT_TIMEOUT, cluster -> {
                    cluster.broadcast(1, REPAIRED);
                    cluster.broadcast(6, REPAIRED);
                })
                .payloads(last + ", when ids overtake their messages and graftTimeout is 1010 ms")
                .demandAtMost(10, "5");
    }

    /** node4 learns of a crash while it has an id to announce, and node5 while it waits for the message. */
    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void aCrashLosesNoMessageWithPeers() {
        ObservedCluster.after(THREE_WAYS, cluster -> {
                    buildTreeAndCrashNode2(cluster);
                    cluster.broadcast(1, BUSY_INTERVAL);
                    List.of(1, 4, 5).forEach(node -> cluster.peerDown(node, 2));
                    cluster.pass(SOON);
                    cluster.crash(3);
                    List.of(1, 5).forEach(node -> cluster.peerDown(node, 3));
                    cluster.pass(REPAIRED);
                })
                .missingDeliveries("when node2 and node3 crash, and peerDown tells their peers")
                .demandNone();
        ObservedCluster.after(THREE_WAYS, cluster -> {
                    buildTreeAndCrashNode2(cluster);
                    cluster.pause(4, REPAIRED.dividedBy(2));
                    cluster.broadcast(1, SOON);
                    cluster.crash(3);
                    cluster.peerDown(5, 3);
                    cluster.pass(REPAIRED);
                })
                .missingDeliveries("when peerDown takes the only holder of node5 away, and node4 announces late")
                .demandNone();
    }

    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void everyMessageIsDeliveredOnceWithPeers() {
        ObservedCluster.after(Graph.line(3), cluster -> {
                    cluster.peerDown(2, 1);
                    cluster.broadcast(1, REPAIRED);
                })
                .wrongDeliveries("when a message of node1 reaches node2 after peerDown(node1)")
                .demandNone();
        ObservedCluster.after(Graph.line(2), cluster -> {
                    cluster.broadcast(1, SOON);
                    cluster.peerDown(1, 2);
                    cluster.restart(2);
                    cluster.peerUp(1, 2);
                    cluster.broadcast(1, REPAIRED);
                })
                .wrongDeliveries("when node2 goes down, restarts, and comes up again")
                .demandNone();
    }

    /** The restart makes the links of node2 eager, so that duplicates reach members whose memory is full. */
    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void everyMessageIsDeliveredOnceWithMemory() {
        ObservedCluster.after(Graph.ring(3), SMALL_MEMORY, cluster -> {
                    node1Sends(cluster, 3, SOON, SOON);
                    cluster.restart(2);
                    cluster.broadcast(2, REPAIRED);
                })
                .wrongDeliveries("when maxRemembered is 3, and the fourth message takes two ways")
                .demandNone();
    }

    @Example
    @Check(
            rules = {},
            falseAlarm = ID_COLLISION_CHANCE)
    void aCrashLosesNoMessageWithMemory() {
        ObservedCluster.after(THREE_WAYS, SMALL_MEMORY, cluster -> {
                    node1Sends(cluster, 3, SOON, SOON);
                    cluster.crash(2);
                    node1Sends(cluster, 2, BUSY_INTERVAL, REPAIRED);
                })
                .missingDeliveries("when maxRemembered is 3, and node2 crashes after 3 messages")
                .demandNone();
    }

    /** The first two messages overlap, so node1 gets a Prune from node3 while it has that peer as eager. */
    private static ObservedCluster busyAfterACrash(Duration then) {
        return ObservedCluster.after(Graph.complete(3), cluster -> {
            cluster.broadcast(2, Duration.ofMillis(6));
            cluster.broadcast(3, SOON);
            cluster.crash(2);
            node1Sends(cluster, BUSY_MESSAGES, BUSY_INTERVAL, then);
        });
    }

    private static void node1Sends(ObservedCluster cluster, int messages, Duration gap, Duration then) {
        for (int message = 1; message <= messages; message++) {
            cluster.broadcast(1, message < messages ? gap : then);
        }
    }

    private static void buildTreeAndCrashNode2(ObservedCluster cluster) {
        cluster.broadcast(1, SOON);
        cluster.crash(2);
    }
}
