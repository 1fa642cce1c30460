package gossipkit.grading.cluster.experiment;

import com.fasterxml.jackson.annotation.JsonIgnore;
import gossipkit.grading.cluster.output.Statistics;
import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;

/**
 * One data-centre statistic in {@code simulate --compare}, with its distribution over all seeds.
 *
 * @param id a machine-readable name, such as {@code bytes}
 * @param heading the title of its {@link CrashDrill}; empty if it is a figure of the scenario itself
 * @param title the label in the printed table
 * @param spelling the number format
 */
public record SiteFigure(
        String id, String heading, String title, @JsonIgnore Spelling spelling, Distribution measured) {

    private static final String CRASH_KNOWN = "detection.sites.known";
    private static final Source BELIEVED_DEAD =
            new Source("believed_dead", "running members believed dead at the end", "sites.believed_dead");
    private static final List<Source> OF_SCENARIO = List.of(
            new Source("bytes", "bytes between sites", "sites.bytes"),
            new Source("messages", "messages between sites", "sites.messages"),
            new Source("false.suspicions", "false suspicions", "false.suspicions"),
            new Source("false.suspicions.between", "  of them between sites", "sites.false.suspicions"),
            new Source("false.deaths", "false deaths", "false.deaths"),
            new Source("crash.known", "seconds until other sites know of a crash", CRASH_KNOWN),
            BELIEVED_DEAD);
    private static final List<Source> OF_EXTRA_CRASH =
            List.of(new Source("crash.known", "seconds until other sites know", CRASH_KNOWN), BELIEVED_DEAD);

    /** @param statistic the id that the figure has among the {@link Statistics} of a single run */
    private record Source(String id, String title, String statistic) {}

    /** The figures of a scenario as the user gave it; none if it has no sites. */
    static List<SiteFigure> of(List<ClusterRun> runs) {
        return runs.get(0).counts().sites().isEmpty() ? List.of() : collect(OF_SCENARIO, "", "", runs);
    }

    static List<SiteFigure> of(CrashDrill drill, List<ClusterRun> runs) {
        return collect(OF_EXTRA_CRASH, drill.id() + ".", drill.title(), runs);
    }

    /** Leaves out the figures that no run has. If only some runs lack one, it counts as infinite (never) in those. */
    private static List<SiteFigure> collect(
            List<Source> sources, String idPrefix, String heading, List<ClusterRun> runs) {
        List<Map<String, Double>> measured =
                runs.stream().map(Statistics::ofSites).toList();
        List<SiteFigure> all = new ArrayList<>();
        for (Source source : sources) {
            if (measured.stream().anyMatch(run -> run.containsKey(source.statistic()))) {
                Spelling format = source.statistic().equals(CRASH_KNOWN) ? Spelling.TENTHS : Spelling.WHOLE;
                DoubleStream values = measured.stream()
                        .mapToDouble(run -> run.getOrDefault(source.statistic(), Double.POSITIVE_INFINITY));
                all.add(new SiteFigure(
                        idPrefix + source.id(), heading, source.title(), format, Distribution.of(values)));
            }
        }
        return all;
    }
}
