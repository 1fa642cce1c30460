package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.experiment.ComparedFigure.Better;
import gossipkit.grading.cluster.output.Statistics;
import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The figures of data centres in a comparison. */
final class SiteFigures {

    private static final String CRASH_KNOWN = "detection.sites.known";
    private static final Source BELIEVED_DEAD =
            new Source("believed_dead", "running members believed dead at the end", "sites.believed_dead");
    private static final List<Source> OF_SCENARIO = List.of(
            new Source("bytes", "bytes between sites", "sites.bytes"),
            new Source("messages", "messages between sites", "sites.messages"),
            new Source("false.suspicions", "false suspicions", "false.suspicions"),
            new Source("false.suspicions.between", "false suspicions between sites", "sites.false.suspicions"),
            new Source("false.deaths", "false deaths", "false.deaths"),
            new Source("crash.known", "seconds until other sites know of a crash", CRASH_KNOWN),
            BELIEVED_DEAD);
    private static final List<Source> OF_EXTRA_CRASH =
            List.of(new Source("crash.known", "seconds until other sites know", CRASH_KNOWN), BELIEVED_DEAD);

    /** @param statistic the id that the figure has among the {@link Statistics} of a single run */
    private record Source(String id, String title, String statistic) {}

    private SiteFigures() {}

    /** The figures of a scenario as the user gave it; none if it has no sites. */
    static List<ComparedFigure> of(List<ClusterRun> runs) {
        return runs.get(0).counts().sites().isEmpty() ? List.of() : collect(OF_SCENARIO, "", "", runs);
    }

    static List<ComparedFigure> of(CrashDrill drill, List<ClusterRun> runs) {
        return collect(OF_EXTRA_CRASH, drill.id() + ".", drill.title(), runs);
    }

    /** Leaves out the figures that no run has. If only some runs lack one, it counts as infinite (never) in those. */
    private static List<ComparedFigure> collect(
            List<Source> sources, String idPrefix, String heading, List<ClusterRun> runs) {
        List<Map<String, Double>> measured =
                runs.stream().map(Statistics::ofSites).toList();
        List<ComparedFigure> all = new ArrayList<>();
        for (Source source : sources) {
            if (measured.stream().anyMatch(run -> run.containsKey(source.statistic()))) {
                Spelling format = source.statistic().equals(CRASH_KNOWN) ? Spelling.TENTHS : Spelling.WHOLE;
                List<Double> values = measured.stream()
                        .map(run -> run.getOrDefault(source.statistic(), Double.POSITIVE_INFINITY))
                        .toList();
                all.add(new ComparedFigure(
                        idPrefix + source.id(), heading, source.title(), format, Better.LOWER, values, ""));
            }
        }
        return all;
    }
}
