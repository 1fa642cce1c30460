package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.mutation.CheckKills;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.report.text.JsonReport;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code mutants.json}: its keys and their order are a contract. */
public final class MatrixJson {

    private MatrixJson() {}

    /** The whole matrix. */
    public static String of(KillMatrix matrix) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schema", GradeReport.SCHEMA);
        root.put("seed", matrix.seed());
        root.put("seeds", matrix.seeds());
        root.set("reference", JsonReport.tree(matrix.reference()));
        ArrayNode mutants = root.putArray("mutants");
        matrix.mutants().forEach(result -> fill(mutants.addObject(), result));
        ArrayNode checks = root.putArray("checks");
        matrix.checks().forEach(check -> fill(checks.addObject(), check));
        root.put("killed", matrix.killed());
        root.put("total", matrix.mutants().size());
        matrix.misfits().forEach(id -> root.withArrayProperty("misfits").add(id));
        if (!matrix.hasScore()) {
            root.putPOJO("referenceFails", matrix.referenceFails());
        }
        return JsonText.of(root);
    }

    private static void fill(ObjectNode check, CheckKills kills) {
        check.put("id", kills.check());
        check.put("kills", kills.kills().size());
        check.putPOJO("alone", kills.alone());
    }

    private static void fill(ObjectNode mutant, MutantResult result) {
        mutant.put("id", result.mutant().id());
        mutant.put("title", result.mutant().title());
        mutant.put("rule", result.mutant().rule());
        mutant.put("origin", result.mutant().origin());
        mutant.put("declared", result.mutant().declared());
        mutant.put("status", result.status().name());
        mutant.put("score", result.score().value());
        result.bonus().ifPresent(bonus -> mutant.put("bonus", bonus.value()));
        ObjectNode lost = mutant.putObject("lost");
        result.lost().forEach((item, points) -> lost.put(item.id(), points.value()));
        mutant.putPOJO("killedBy", result.killedBy());
        result.first().ifPresent(first -> {
            ObjectNode failure = mutant.putObject("firstFailure").put("item", first.item());
            first.rule().ifPresent(rule -> failure.put("rule", rule));
        });
    }
}
