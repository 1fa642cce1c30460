package gossipkit.grading.report.text;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Suspects;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code report.json}: its keys and their order are a contract; absent things have no key. */
public final class JsonReport {

    private JsonReport() {}

    /** The whole report, with a line end at its end on every platform. */
    public static String of(GradeReport report) {
        return JsonText.of(tree(report));
    }

    /** The report with the instructor's comments on its code. */
    public static String of(GradeReport report, List<String> comments) {
        ObjectNode root = tree(report);
        comments.forEach(comment -> root.withArrayProperty("comments").add(comment));
        return JsonText.of(root);
    }

    /** The report as a tree, to be part of a larger document. */
    public static ObjectNode tree(GradeReport report) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schema", GradeReport.SCHEMA);
        root.put("kit", report.header().kit());
        root.put("fingerprint", Fingerprint.of(report.lab()));
        root.put("subject", report.subject());
        root.put("exercise", report.lab().id());
        report.lab().terms().forEachField(root::put);
        report.lab()
                .terms()
                .droppedChecks()
                .forEach(id -> root.withArrayProperty("droppedChecks").add(id));
        root.set("seed", JsonText.seed(report.header().seed()));
        root.put("isolation", report.header().isolation().mode());
        putIfPresent(root, "box", report.header().isolation().box());
        root.put("verdict", report.verdict().name());
        putIfPresent(root, "reason", report.reason().or(() -> Result.cause(report)));
        putScore(root, report);
        putGuarantees(root, report);
        putItems(root, report.items());
        ArrayNode suspects = root.putArray("suspects");
        Suspects found = report.diagnosis().suspects();
        found.lines()
                .forEach(place -> suspects.addObject()
                        .put("file", place.file())
                        .put("line", place.line())
                        .put("method", found.methodOf(place)));
        report.files().ifPresent(files -> putFiles(root.putObject("files"), files));
        return root;
    }

    private static void putFiles(ObjectNode node, FileSelection files) {
        node.put("graded", files.graded());
        files.helpers().forEach(node.putArray("helpers")::add);
        ArrayNode passedOver = node.putArray("passedOver");
        files.passedOver()
                .forEach(file -> passedOver.addObject().put("file", file.file()).put("reason", file.reason()));
        files.remarks().forEach(remark -> node.withArrayProperty("remarks").add(remark));
        if (files.morePassedOver() > 0) {
            node.put("morePassedOver", files.morePassedOver());
        }
    }

    private static void putScore(ObjectNode root, GradeReport report) {
        root.put("score", report.score().value());
        root.put("maxScore", report.maxScore());
        root.put("passMark", report.lab().passMark());
        root.put("passed", report.passed());
        if (report.lab().bonus().isPresent()) {
            putBonus(root.putObject("bonus"), report);
        }
        root.put("xp", report.xp());
    }

    private static void putGuarantees(ObjectNode root, GradeReport report) {
        for (ClassicMistake mistake : report.classicMistakes()) {
            root.withArray("classicMistakes")
                    .addObject()
                    .put("letter", mistake.letter())
                    .put("name", mistake.name());
        }
        for (GuaranteeReport guarantee : GuaranteeReport.of(report)) {
            ObjectNode node = root.withArray("guarantees").addObject();
            node.put("id", guarantee.check().id());
            node.put("says", guarantee.sentence());
            putRun(node, guarantee.check());
            node.put("state", guarantee.state().name());
            putIfPresent(node, "brokenRule", guarantee.brokenRule());
            guarantee.atScale().ifPresent(run -> putRun(node.putObject("atScale"), run));
            for (GuaranteeReport.LaterRun run : guarantee.laterRuns()) {
                putRun(
                        node.withArray("laterTasks")
                                .addObject()
                                .put("task", run.task().id()),
                        run.check());
            }
        }
    }

    private static void putRun(ObjectNode node, CheckReport check) {
        node.put("holds", check.passed());
        node.put("outcome", check.outcome().name());
        putIfPresent(node, "found", check.message().map(Message::found));
        putIfPresent(node, "hint", check.hints().stream().findFirst());
        putIfPresent(node, "replay", check.replay());
    }

    private static void putBonus(ObjectNode bonus, GradeReport report) {
        bonus.put("score", report.bonus().value());
        bonus.put("maxScore", report.bonusMax());
        putIfPresent(bonus, "reason", report.bonusProblem());
        if (!report.bonusItems().isEmpty()) {
            putItems(bonus, report.bonusItems());
        }
    }

    private static void putItems(ObjectNode node, List<ItemReport> reports) {
        ArrayNode items = node.putArray("items");
        reports.forEach(item -> putItem(items.addObject(), item));
    }

    private static void putItem(ObjectNode item, ItemReport report) {
        item.put("id", report.item().id());
        item.put("category", report.item().category());
        item.put("points", report.points().value());
        item.put("maxPoints", report.item().points());
        ArrayNode checks = item.putArray("checks");
        report.checks().forEach(check -> putCheck(checks.addObject(), check, report.isAdvice(check)));
    }

    private static void putCheck(ObjectNode check, CheckReport report, boolean isAdvice) {
        check.put("id", report.id());
        check.put("essential", report.essential());
        report.worth().ifPresent(points -> check.put("maxPoints", points.value()));
        ArrayNode rules = check.putArray("rules");
        report.rules().forEach(rule -> rules.add(rule.id()));
        check.put("outcome", report.outcome().name());
        if (isAdvice) {
            check.put("advice", true);
        }
        if (!report.broken().isEmpty()) {
            ArrayNode broken = check.putArray("broken");
            report.broken().forEach(rule -> broken.add(rule.id()));
        }
        putIfPresent(check, "message", report.message().map(Message::text));
        putIfPresent(check, "counterexample", report.message().flatMap(Message::counterexample));
        putIfPresent(check, "hint", report.hints().stream().findFirst());
        putIfPresent(check, "replay", report.replay());
        putIfPresent(
                check, "trace", report.diagram().map(Diagram::withoutPrinted).map(Diagram::text));
    }

    private static void putIfPresent(ObjectNode node, String key, Optional<String> value) {
        value.ifPresent(text -> node.put(key, text));
    }
}
