package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.net.Bytes;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.Cluster;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.broadcast.harness.BroadcastAdapter;
import gossipkit.tests.rumour.harness.RumourAdapter;
import gossipkit.tests.rumour.harness.RumourWords;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A hidden check that runs a cluster of its own, as the second release had it do. */
class OldAdaptersTest {

    private static final SimulationSettings TWO = SimulationSettings.of(2, 1);

    @Test
    void membersOfRumourTick() throws Exception {
        try (LoadedSubject reference = new Subjects().load("solution:rumour")) {
            RumourAdapter.Maker maker =
                    (settings, random, clock) -> reference.instances().makeAs(Rumours.class, settings, random, clock);
            Cluster<Rumours> cluster =
                    new Cluster<>(new RumourAdapter(maker, RumourSettings.defaults(), 2, false), TWO, List.of());

            cluster.runFor(Duration.ofSeconds(3));

            assertThat(RumourWords.run(cluster.trace()).story().events()).isNotEmpty();
        }
    }

    @Test
    void membersOfBroadcastDeliver() throws Exception {
        try (LoadedSubject reference = new Subjects().load("solution:broadcast")) {
            BroadcastAdapter.Maker maker = (self, settings, random) ->
                    reference.instances().makeAs(BroadcastProtocol.class, self, settings, random);
            Cluster<BroadcastProtocol> cluster =
                    new Cluster<>(new BroadcastAdapter(maker, BroadcastSettings.defaults()), TWO, List.of());

            BroadcastAdapter.link(cluster, 1, 2);
            BroadcastAdapter.broadcast(cluster, 1, Bytes.utf8("news"));
            cluster.runFor(Duration.ofSeconds(3));

            assertThat(cluster.trace().events())
                    .anyMatch(event -> event instanceof TraceEvent.Told told
                            && told.member().equals(cluster.name(2)));
        }
    }
}
