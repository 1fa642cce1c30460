package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.sim.Sites;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.swim.simulation.PoolSimulation;
import java.util.List;

/**
 * A data centre (site) of a simulation, in the form that the JSON output and the animation's scripts read.
 *
 * @param members the names of the site's members
 * @param bridges the names of the members that link this site to the others; empty in a flat cluster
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
