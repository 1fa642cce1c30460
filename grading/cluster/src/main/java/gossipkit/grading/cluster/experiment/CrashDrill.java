package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.cluster.simulation.ScenarioKey;
import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.story.Names;
import gossipkit.tests.swim.simulation.PoolSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * An extra crash scenario that {@code simulate --compare} runs to compare topologies of data centres (sites). It has
 * the user's network settings, but not the user's faults. A bridge is a member that links its site to the others.
 *
 * @param id a machine-readable name, such as {@code bridge}
 * @param title the heading in the printed table
 */
public record CrashDrill(String id, String title, Scenario scenario) {

    /** By the time of the crash, the members know each other. */
    static final Duration CRASH_AT = Duration.ofSeconds(20);

    /** Long enough for the bridges' own, slower SWIM cluster to declare a bridge dead. */
    static final Duration LENGTH = Duration.ofSeconds(120);

    /**
     * The crashes in the largest site: a plain member, one bridge, and both bridges, as far as it has them. In a flat
     * cluster (one cluster over all sites, without bridges), the same members crash.
     */
    static List<CrashDrill> all(SimulatedLab<?> lab, List<Said> options, Sites sites) {
        Site site = Collections.max(sites.all(), Comparator.comparingInt(Site::size));
        List<Integer> bridges = PoolSimulation.bridgesOf(site);
        List<CrashDrill> all = new ArrayList<>();
        if (site.size() > bridges.size()) {
            all.add(of("member", "a member of " + site.name() + " crashes", List.of(site.last()), lab, options));
        }
        all.add(of("bridge", "a bridge of " + site.name() + " crashes", bridges.subList(0, 1), lab, options));
        if (bridges.size() > 1) {
            all.add(of("bridges", "both bridges of " + site.name() + " crash", bridges, lab, options));
        }
        return all;
    }

    private static CrashDrill of(String id, String what, List<Integer> nodes, SimulatedLab<?> lab, List<Said> options) {
        List<String> names = nodes.stream().map(Nodes::name).toList();
        List<Said> all = new ArrayList<>(options);
        // This removes the user's faults, since their keys are repeatable.
        all.removeIf(setting -> setting.key().isRepeatable());
        all.add(new Said(ScenarioKey.FOR, LENGTH.toSeconds() + "s", what));
        all.add(new Said(ScenarioKey.CRASH, String.join(",", names) + "@" + CRASH_AT.toSeconds() + "s", what));
        return new CrashDrill(id, "if " + what + " (" + Names.of(names) + ")", Scenario.of(lab, all));
    }
}
