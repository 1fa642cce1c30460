package gossipkit.sim;

import static gossipkit.sim.StubProtocol.ping;
import static gossipkit.sim.StubProtocol.stub;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.sim.Sites.Site;
import gossipkit.sim.StubProtocol.Heard;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SitesTest {

    private static final int PINGS = 1_000;
    private static final Sites SITES = new Sites(
            List.of(new Site("north", 1, 2), new Site("south", 3, 3)), Duration.ofMillis(50), Duration.ofMillis(53), 0);

    /** node1 pings its neighbour node2 and the distant node3. */
    private static Simulation pinged(SimulationSettings settings, Sites sites) {
        Simulation simulation = new Simulation(StubProtocol::new, settings, List.of());
        simulation.setSites(sites);
        for (int seq = 0; seq < PINGS; seq++) {
            ping(simulation, 1, 2, seq);
            ping(simulation, 1, 3, seq);
        }
        simulation.runFor(Duration.ofSeconds(1));
        return simulation;
    }

    @Test
    void onlyMessagesBetweenSitesHaveTheirLatency() {
        Simulation simulation =
                pinged(SimulationSettings.of(3, 1).withLatency(Duration.ofMillis(2), Duration.ofMillis(3)), SITES);

        assertThat(stub(simulation, 2).heard()).extracting(Heard::atMillis).containsOnly(2L, 3L);
        assertThat(stub(simulation, 3).heard()).extracting(Heard::atMillis).containsOnly(50L, 51L, 52L, 53L);
    }

    @Test
    void lossBetweenSitesComesOnTopOfTheLossOfAllMessages() {
        Simulation simulation = pinged(SimulationSettings.of(3, 1).withLoss(0.5), SITES.withLoss(0.5));

        assertThat(stub(simulation, 2).heard()).hasSizeBetween(440, 560);
        assertThat(stub(simulation, 3).heard()).hasSizeBetween(200, 300);
    }

    @Test
    void sitesMustHoldEachMemberOnce() {
        assertThatThrownBy(() -> pinged(SimulationSettings.of(4, 1), SITES))
                .hasMessage("the sites have 3 members, not 4");
        assertThatThrownBy(() -> new Sites(
                        List.of(new Site("north", 1, 2), new Site("south", 2, 3)), Duration.ZERO, Duration.ZERO, 0))
                .hasMessage("the site south must begin with member 3");
    }
}
