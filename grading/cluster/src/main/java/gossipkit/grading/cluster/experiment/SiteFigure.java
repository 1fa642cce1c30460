package gossipkit.grading.cluster.experiment;

import com.fasterxml.jackson.annotation.JsonIgnore;
import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.SiteCounts;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.swim.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A figure of runs with data centres, over all seeds.
 *
 * @param id for programs: {@code bytes}
 * @param heading the title of its {@link CrashDrill}; empty if it is a figure of the scenario itself
 * @param title for people
 */
public record SiteFigure(
        String id, String heading, String title, @JsonIgnore Spelling spelling, Distribution measured) {

    private static final double MILLIS_PER_SECOND = 1_000;

    /** The figures of a scenario as the user gave it; none if it has no sites. */
    static List<SiteFigure> of(List<ClusterRun> runs) {
        List<SiteFigure> all = new ArrayList<>();
        if (runs.get(0).counts().sites().isEmpty()) {
            return all;
        }
        all.add(count("bytes", "bytes between sites", runs, run -> sites(run).bytes()));
        all.add(count(
                "messages", "messages between sites", runs, run -> sites(run).messages()));
        if (sites(runs.get(0)).beliefs().isPresent()) {
            all.add(count("false.suspicions", "false suspicions", runs, run -> raised(run, MemberState.SUSPECT)));
            all.add(count(
                    "false.suspicions.between",
                    "  of them between sites",
                    runs,
                    run -> beliefs(run).falseSuspicions()));
            all.add(count("false.deaths", "false deaths", runs, run -> raised(run, MemberState.DEAD)));
            if (runs.stream().anyMatch(run -> !crashes(run).isEmpty())) {
                all.add(crashKnown("seconds until other sites know of a crash", runs));
            }
            all.add(believedDead(runs));
        }
        return all;
    }

    /** The figures of the runs of a drill. */
    static List<SiteFigure> of(CrashDrill drill, List<ClusterRun> runs) {
        return Stream.of(crashKnown("seconds until other sites know", runs), believedDead(runs))
                .map(one -> new SiteFigure(
                        drill.id() + "." + one.id(), drill.title(), one.title(), one.spelling(), one.measured()))
                .toList();
    }

    private static SiteFigure crashKnown(String title, List<ClusterRun> runs) {
        return new SiteFigure(
                "crash.known",
                "",
                title,
                Spelling.TENTHS,
                Distribution.of(runs.stream().mapToDouble(SiteFigure::secondsUntilKnown)));
    }

    private static double secondsUntilKnown(ClusterRun run) {
        OptionalLong millis = Detection.medianDelay(crashes(run), Detection::learnedAt);
        return millis.isPresent() ? millis.getAsLong() / MILLIS_PER_SECOND : Double.POSITIVE_INFINITY;
    }

    private static SiteFigure believedDead(List<ClusterRun> runs) {
        return count(
                "believed_dead",
                "running members believed dead at the end",
                runs,
                run -> beliefs(run).believedDead());
    }

    private static SiteFigure count(
            String id, String title, List<ClusterRun> runs, ToDoubleFunction<ClusterRun> figure) {
        return new SiteFigure(
                id, "", title, Spelling.WHOLE, Distribution.of(runs.stream().mapToDouble(figure)));
    }

    private static long raised(ClusterRun run, MemberState state) {
        return run.counts().swim().orElseThrow().falseAlarms().raised(state);
    }

    private static List<Detection> crashes(ClusterRun run) {
        return Detection.lasting(beliefs(run).detections());
    }

    private static SiteCounts.Beliefs beliefs(ClusterRun run) {
        return sites(run).beliefs().orElseThrow();
    }

    private static SiteCounts sites(ClusterRun run) {
        return run.counts().sites().orElseThrow();
    }
}
