package gossipkit.grading.quiz;

import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.result.GradeReport;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What {@code kit quiz --json} prints: its keys and their order are a contract. */
public final class QuizJson {

    private QuizJson() {}

    /** The whole report. */
    public static String of(QuizReport report) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("schema", GradeReport.SCHEMA);
        root.put("kit", KitVersion.text());
        root.put("exercise", report.lab().id());
        report.lab().terms().forEachField(root::put);
        root.put("marked", report.isMarked());
        if (report.isMarked()) {
            root.put("score", report.score());
            root.put("maxScore", report.maxScore());
            root.put("passMark", report.lab().passMark());
            root.put("passed", report.passed());
        }
        ArrayNode open = root.putArray("open");
        report.open().forEach(open::add);
        ArrayNode questions = root.putArray("questions");
        report.entries().forEach(entry -> putEntry(questions.addObject(), entry));
        return JsonText.of(root);
    }

    private static void putEntry(ObjectNode node, QuizReport.Entry entry) {
        node.put("number", entry.question().number());
        node.put("title", entry.question().title());
        entry.letter().ifPresent(letter -> node.put("answer", letter));
        entry.explained().ifPresent(key -> {
            node.put("right", key.right());
            node.put("correct", entry.isRight());
            ObjectNode why = node.putObject("why");
            new TreeMap<>(key.why()).forEach(why::put);
        });
    }
}
