package gossipkit.grading.report.owntests;

import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.report.owntests.OwnTestsReport.MutantScore;
import gossipkit.grading.report.owntests.OwnTestsReport.RuleScore;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code tests.json}: its keys and their order are a contract. */
public final class OwnTestsJson {

    private OwnTestsJson() {}

    /** The whole report. */
    public static String of(OwnTestsReport report) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schema", OwnTestsReport.SCHEMA);
        root.put("kit", report.kit());
        root.put("subject", report.subject());
        root.put("exercise", report.lab().id());
        report.lab().terms().forEachField(root::put);
        root.put("seed", report.seed());
        root.put("isolation", report.isolation().mode());
        root.put("verdict", report.verdict().name());
        report.reason().ifPresent(reason -> root.put("reason", reason));
        root.put("score", report.score().value());
        root.put("maxScore", report.lacksMutants() ? 0 : OwnTestsReport.MAX.value());
        root.putPOJO("tests", report.tests().stream().map(OwnTestsJson::tree).toList());
        root.putPOJO(
                "mutants", report.mutants().stream().map(OwnTestsJson::tree).toList());
        root.put("killed", report.killed());
        root.put("total", report.mutants().size());
        ArrayNode leftOut = root.putArray("leftOut");
        report.results().leftOut().forEach(one -> leftOut.add(tree(one)));
        root.putPOJO("rules", report.rules().stream().map(OwnTestsJson::tree).toList());
        report.results()
                .remarks()
                .forEach(remark -> root.withArrayProperty("remarks").add(remark));
        return JsonText.of(root);
    }

    private static ObjectNode tree(UngradedCode one) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        one.test().ifPresent(test -> node.put("test", test));
        return node.put("file", one.file()).put("line", one.line()).put("reason", one.reason());
    }

    private static ObjectNode tree(RuleScore score) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", score.rule().id())
                .put("killed", score.killed())
                .put("total", score.mutants().size())
                .put("touched", score.isTouched());
    }

    private static ObjectNode tree(OwnTestResult test) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("name", test.name());
        test.fault().ifPresent(fault -> node.putPOJO("fault", fault));
        node.putPOJO("kills", test.kills());
        test.wrongRows().forEach(row -> node.withArrayProperty("wrongRows").addPOJO(row));
        test.contradictedBy()
                .forEach(name -> node.withArrayProperty("contradictedBy").add(name));
        test.disputed().forEach(id -> node.withArrayProperty("disputed").add(id));
        return node;
    }

    private static ObjectNode tree(MutantScore score) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("id", score.mutant().id());
        node.put("title", score.mutant().title());
        node.put("rule", score.mutant().rule());
        score.checks().ifPresent(checks -> node.put("checks", checks));
        node.put("points", score.points().value());
        node.putPOJO("killedBy", score.killedBy());
        node.putPOJO("reachedBy", score.reachedBy());
        return node;
    }
}
