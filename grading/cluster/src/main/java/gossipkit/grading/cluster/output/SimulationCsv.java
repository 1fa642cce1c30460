package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Happening;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.metrics.Round.Doubt;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.core.base.CsvLine;
import java.util.stream.Collectors;

/** The rounds of a run for a spreadsheet: a line each. */
public final class SimulationCsv {

    private SimulationCsv() {}

    /** With a head. */
    public static String of(ClusterRun run) {
        StringBuilder text = new StringBuilder(
                CsvLine.of("round", "end_ms", "up", "informed", "sent", "lost", "suspicions", "deaths", "happened"));
        for (Round round : run.counts().rounds()) {
            text.append(CsvLine.of(
                    round.number(),
                    round.endMillis(),
                    round.up(),
                    round.informed(),
                    round.sent(),
                    round.lost(),
                    round.doubts().stream().mapToInt(Doubt::suspecting).sum(),
                    round.doubts().stream().mapToInt(Doubt::burying).sum(),
                    CsvLine.text(round.happened().stream().map(Happening::text).collect(Collectors.joining("; ")))));
        }
        return text.toString();
    }
}
