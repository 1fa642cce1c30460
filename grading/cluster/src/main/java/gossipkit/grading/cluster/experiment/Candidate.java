package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One subject with one setting, and its runs on all seeds. It is a column of a comparison's table.
 *
 * @param value of the compared option, as it was written; empty if only subjects are compared
 * @param drills the figures of the crashes that were tried in runs of their own
 */
public record Candidate(String subject, Optional<String> value, List<ClusterRun> runs, List<ComparedFigure> drills) {

    List<ComparedFigure> siteFigures() {
        return Stream.concat(SiteFigures.of(runs).stream(), drills.stream()).toList();
    }
}
