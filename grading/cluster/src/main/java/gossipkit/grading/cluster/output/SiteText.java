package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.sim.Sites;
import gossipkit.tests.story.Names;
import gossipkit.tests.swim.simulation.PoolSimulation;
import java.util.List;
import java.util.stream.Collectors;

/** Describes the data centres (sites) of a scenario, for the text output of {@code simulate}. */
final class SiteText {

    private SiteText() {}

    /** The lines below the settings of a run; none if it has no sites. */
    static List<String> lines(Scenario scenario) {
        List<SiteLayout> layout = SiteLayout.of(scenario);
        return scenario.sites()
                .map(sites -> List.of(
                        membersLine(layout),
                        networkLine(sites),
                        scenario.hasPools() ? poolsLine(layout) : "flat: one cluster over all sites"))
                .orElse(List.of());
    }

    private static String membersLine(List<SiteLayout> sites) {
        return sites.stream()
                .map(site -> site.name() + " (" + Names.of(site.members()) + ")")
                .collect(Collectors.joining(", ", "sites: ", ""));
    }

    private static String networkLine(Sites sites) {
        return "between sites: latency " + sites.latencyMin().toMillis() + " to "
                + sites.latencyMax().toMillis() + " ms, extra loss " + SimulationText.percent(sites.loss());
    }

    /** A pool is a separate SWIM cluster. A bridge is a member that is also in the pool between the sites. */
    private static String poolsLine(List<SiteLayout> sites) {
        List<String> bridges =
                sites.stream().flatMap(site -> site.bridges().stream()).toList();
        return "pools: one in each site, and a slow one (fanout " + PoolSimulation.SLOW_FANOUT + ", a round of "
                + SimulationText.seconds(PoolSimulation.SLOW_ROUND.toMillis()) + ") of the bridges "
                + Names.of(bridges);
    }
}
