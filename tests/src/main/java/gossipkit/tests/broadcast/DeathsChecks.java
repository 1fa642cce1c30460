package gossipkit.tests.broadcast;

import gossipkit.broadcast.BroadcastSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.broadcast.harness.BroadcastCluster;
import gossipkit.tests.broadcast.harness.Graph;
import gossipkit.tests.broadcast.harness.Incident;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 7: members die, and the others hear every message all the same. */
@Checks(value = "deaths", builtIn = true)
public class DeathsChecks {

    /** Announcements that outrun the tree: links are then in use in one direction, as the rules allow for a while. */
    private static final BroadcastSettings HASTY = BroadcastSettings.defaults().withAnnounceDelay(Duration.ofMillis(1));

    /** Announcements often outrun the tree with these too, and a run ends sooner. The slowest tree takes 161 ms. */
    private static final BroadcastSettings BRISK = BroadcastSettings.defaults()
            .withAnnounceDelay(Duration.ofMillis(4))
            .withGraftTimeout(Duration.ofMillis(200))
            .withRetryTimeout(Duration.ofMillis(50));

    @Example
    @Check(rules = "F1")
    void theLivingHearWhatADeadMemberDoesNotPassOn() {
        BroadcastCluster cluster = new BroadcastCluster("F4.comes-to-rest", Graph.ring(6));
        cluster.broadcastAlone(1);
        cluster.crash(2);
        cluster.broadcastAlone(1);
        cluster.demandHeard("F1");
    }

    @Example
    @Check(rules = {"F3", "F4"})
    void theTreeIsMended() {
        BroadcastCluster cluster = new BroadcastCluster("F4.comes-to-rest", Graph.ring(6));
        cluster.broadcastAlone(1);
        cluster.crash(2);
        cluster.notice();
        cluster.broadcastAlone(1);
        cluster.demandTree("F3", cluster.partOf(1));
        cluster.demandLeanBroadcast("F4", 4);
    }

    /** The one who is told first prunes the link again before the other one hears that it is there. */
    @Example
    @Check(rules = "F3")
    void aLinkThatComesUpDuringABroadcastFindsItsPlace() {
        BroadcastCluster cluster = new BroadcastCluster("F4.comes-to-rest", Graph.line(3), HASTY);
        cluster.link(1, 3);
        cluster.broadcastAlone(2);
        cluster.broadcastAlone(1);
        cluster.demandTree("F3", cluster.partOf(1));
    }

    @Property(tries = 25)
    @Check(
            rules = {"F1", "F3", "F4"},
            direct = true)
    void whateverHappensTheLivingHearAndATreeIsLeft(
            @ForAll("graphs") Graph graph, @ForAll("incidents") List<Incident> incidents) {
        BroadcastCluster cluster = new BroadcastCluster("F4.comes-to-rest", graph, BRISK);
        incidents.forEach(cluster::suffer);
        cluster.rest();
        cluster.demandHeard("F1");
        cluster.notice();
        cluster.livingMember().ifPresent(speaker -> {
            cluster.broadcastAlone(speaker);
            cluster.demandHeard("F1");
            cluster.demandTree("F3", cluster.partOf(speaker));
            cluster.demandLeanBroadcast("F4", speaker);
        });
    }

    @Provide
    Arbitrary<Graph> graphs() {
        return Graph.any();
    }

    @Provide
    Arbitrary<List<Incident>> incidents() {
        return Incident.any();
    }
}
