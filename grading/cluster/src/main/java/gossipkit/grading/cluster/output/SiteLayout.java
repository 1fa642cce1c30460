package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.sim.Sites;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.swim.simulation.PoolSimulation;
import java.util.List;

/** A simulated data centre (site), as JSON and the animation show it. Its bridges, if any, link it to other sites. */
record SiteLayout(String name, List<String> members, List<String> bridges) {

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
