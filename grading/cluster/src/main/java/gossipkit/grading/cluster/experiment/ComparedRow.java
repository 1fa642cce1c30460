package gossipkit.grading.cluster.experiment;

import com.fasterxml.jackson.annotation.JsonInclude;
import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * What came of one value, on all seeds.
 *
 * @param value as it was written
 * @param roundsToHalf rounds until half of the members knew the last news
 * @param roundsTo99 until 99 % knew it
 * @param roundsToAll until all knew it
 * @param messages all that were sent
 * @param messagesEach the same for one member
 * @param percentInformed how many of a hundred members knew it in the end
 * @param completeRuns on how many seeds all did
 * @param sites the figures of data centres, if there are any
 */
public record ComparedRow(
        String value,
        Distribution roundsToHalf,
        Distribution roundsTo99,
        Distribution roundsToAll,
        Distribution messages,
        Distribution messagesEach,
        Distribution percentInformed,
        int completeRuns,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SiteFigure> sites) {

    private static final int ALL = 100;

    /** The figures of those runs, and after them those of some drills. */
    public static ComparedRow of(String value, List<ClusterRun> runs, List<SiteFigure> drills) {
        return new ComparedRow(
                value,
                figures(runs, run -> run.roundsTo(50)),
                figures(runs, run -> run.roundsTo(99)),
                figures(runs, run -> run.roundsTo(ALL)),
                figures(runs, ComparedRow::messages),
                figures(runs, run -> messages(run) / run.members().size()),
                figures(runs, ClusterRun::percentInformed),
                (int) runs.stream().filter(run -> run.percentInformed() == ALL).count(),
                Stream.concat(SiteFigure.of(runs).stream(), drills.stream()).toList());
    }

    private static double messages(ClusterRun run) {
        return run.counts().traffic().all().messages();
    }

    private static Distribution figures(List<ClusterRun> runs, ToDoubleFunction<ClusterRun> figure) {
        return Distribution.of(runs.stream().mapToDouble(figure));
    }
}
