package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.sim.Sites;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.swim.simulation.PoolSimulation;
import java.util.List;

/**
 * A data centre, as JSON and the page's scripts get it.
 *
 * @param members their names
 * @param bridges the names of those in the slow pool; none in a flat cluster
 */
record SiteLayout(String name, List<String> members, List<String> bridges) {

    /** The sites of a scenario; none if it has no sites. */
    static List<SiteLayout> of(Scenario scenario) {
        return scenario.sites().map(Sites::all).orElse(List.of()).stream()
                .map(site -> new SiteLayout(
                        site.name(),
                        names(site.members()),
                        scenario.hasPools() ? names(PoolSimulation.bridgesOf(site)) : List.of()))
                .toList();
    }

    private static List<String> names(List<Integer> nodes) {
        return nodes.stream().map(Nodes::name).toList();
    }
}
