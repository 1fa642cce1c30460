package gossipkit.grading.instructor.exam;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.owntests.Fault;
import gossipkit.grading.core.owntests.OwnTest;
import gossipkit.grading.core.submission.LeftOut;
import gossipkit.grading.instructor.exam.OwnTestsReport.MutantScore;
import gossipkit.grading.instructor.exam.OwnTestsReport.RuleScore;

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
        root.put("maxScore", OwnTestsReport.MAX.value());
        ArrayNode tests = root.putArray("tests");
        report.tests().forEach(test -> tests.add(tree(test)));
        ArrayNode mutants = root.putArray("mutants");
        report.mutants().forEach(mutant -> mutants.add(tree(mutant)));
        root.put("killed", report.killed());
        root.put("total", report.mutants().size());
        ArrayNode leftOut = root.putArray("leftOut");
        report.results().leftOut().forEach(one -> leftOut.add(tree(one)));
        ArrayNode rules = root.putArray("rules");
        report.rules().forEach(rule -> rules.add(tree(rule)));
        report.results()
                .remarks()
                .forEach(remark -> root.withArrayProperty("remarks").add(remark));
        return JsonText.of(root);
    }

    private static ObjectNode tree(LeftOut one) {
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

    private static ObjectNode tree(OwnTest test) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("name", test.name());
        test.fault().ifPresent(fault -> fill(node.putObject("fault"), fault));
        ArrayNode kills = node.putArray("kills");
        test.kills().forEach(kills::add);
        test.wrongRows().forEach(row -> fill(node.withArrayProperty("wrongRows").addObject(), row));
        test.contradictedBy()
                .forEach(name -> node.withArrayProperty("contradictedBy").add(name));
        test.disputed().forEach(id -> node.withArrayProperty("disputed").add(id));
        return node;
    }

    private static void fill(ObjectNode node, Fault fault) {
        node.put("on", fault.on());
        node.put("outcome", fault.outcome().name());
        node.put("message", fault.message());
        node.put("place", fault.place());
    }

    private static ObjectNode tree(MutantScore score) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("id", score.mutant().id());
        node.put("title", score.mutant().title());
        node.put("rule", score.mutant().rule());
        score.checks().ifPresent(checks -> node.put("checks", checks));
        node.put("points", score.points().value());
        ArrayNode killedBy = node.putArray("killedBy");
        score.killedBy().forEach(killedBy::add);
        ArrayNode reachedBy = node.putArray("reachedBy");
        score.reachedBy().forEach(reachedBy::add);
        return node;
    }
}
