package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.core.base.JsonText;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A comparison for programs. {@code simulate-compare.schema.json} describes it. */
public final class ComparisonJson {

    private static final int SCHEMA = 1;
    private static final int ALL = 100;

    private ComparisonJson() {}

    public static String of(ComparisonTable table) {
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("schema", SCHEMA)
                .put("key", table.key().orElse("subject"));
        ArrayNode rows = document.putArray("rows");
        for (int column = 0; column < table.candidates().size(); column++) {
            ObjectNode row = rows.addObject();
            putCandidate(row, table.candidates().get(column));
            putFigures(row.putArray("figures"), table, column);
        }
        return JsonText.of(document);
    }

    private static void putCandidate(ObjectNode row, Candidate candidate) {
        ToDoubleFunction<ClusterRun> messages =
                run -> run.counts().traffic().all().messages();
        row.put("value", candidate.value().orElse(candidate.subject()))
                .put("subject", candidate.subject())
                .putPOJO("roundsToHalf", spread(candidate, run -> run.roundsTo(ALL / 2)))
                .putPOJO("roundsTo99", spread(candidate, run -> run.roundsTo(ALL - 1)))
                .putPOJO("roundsToAll", spread(candidate, run -> run.roundsTo(ALL)))
                .putPOJO("messages", spread(candidate, messages))
                .putPOJO(
                        "messagesEach",
                        spread(
                                candidate,
                                run -> messages.applyAsDouble(run)
                                        / run.members().size()))
                .putPOJO("percentInformed", spread(candidate, ClusterRun::percentInformed))
                .put(
                        "completeRuns",
                        candidate.runs().stream()
                                .filter(run -> run.percentInformed() == ALL)
                                .count());
        candidate.siteFigures().forEach(figure -> row.withArrayProperty("sites").addPOJO(figure));
    }

    private static Distribution spread(Candidate candidate, ToDoubleFunction<ClusterRun> figure) {
        return Distribution.of(candidate.runs().stream().mapToDouble(figure));
    }

    private static void putFigures(ArrayNode figures, ComparisonTable table, int column) {
        for (ComparisonTable.Line line : table.lines()) {
            ComparisonTable.Cell cell = line.cells().get(column);
            cell.figure()
                    .ifPresent(figure -> figures.addObject()
                            .put("id", line.id())
                            .put("heading", line.heading())
                            .put("title", line.title().strip())
                            .putPOJO("measured", figure.measured())
                            .put("best", cell.best()));
        }
    }
}
