package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import gossipkit.grading.report.text.Result;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DecimalNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes {@code classroom.json} for the autograding reporter of GitHub Classroom, with a test for each task. The
 * reporter adds up all tests, so the bonus has none, and one more test has the difference between the score and the mark.
 * It divides by the number of tests, so an ungraded subject gets one test, which gives the reason. The format has
 * no text outside of tests, so comments get one without points.
 */
final class ClassroomReport {

    /** The reporter gets the file in one environment variable, in base64. Linux has room for 96 KiB of it. */
    static final int BYTES_MAX = 90 * 1024;

    private static final int MESSAGE_CHARS = 6_000;
    /** So many digits identify a double. {@code Double.toString} writes more or fewer, depending on the JDK. */
    private static final MathContext DIGITS = new MathContext(17);

    private ClassroomReport() {}

    /** @param account how the mark was computed, or why there is none, and the instructor's comments */
    static String of(
            GradeReport report, ReplayCommands commands, int hintSteps, Optional<Points> mark, Feedback account) {
        String why = account.paragraphs().isEmpty() ? whyLower(report) : String.join("\n", account.paragraphs());
        String comments = String.join("\n", account.comments());
        ItemText texts = new ItemText(commands, hintSteps);
        String command = commands.kit().line("grade", commands.subject())
                + (report.header().seed().isPresent()
                        ? " --seed " + report.header().seed().getAsLong()
                        : "");
        String json = write(report, texts, command, mark, why, comments, MESSAGE_CHARS);
        // JSON is ASCII here, and needs up to six bytes for a character.
        for (int chars = MESSAGE_CHARS / 2; json.length() > BYTES_MAX && chars > 1; chars /= 2) {
            json = write(report, texts, command, mark, why, comments, chars);
        }
        return json;
    }

    /** Guarantees have no tests here, so the headline says where to look if only one of them fails. */
    private static String whyLower(GradeReport report) {
        boolean namesTasks = !report.diagnosis().tasksOfLeadingGuarantee().isEmpty();
        return ReportMark.line(report)
                .map(line -> namesTasks ? Result.of(report) + "\n" + line : line)
                .orElse("");
    }

    private static String write(
            GradeReport report,
            ItemText texts,
            String command,
            Optional<Points> mark,
            String why,
            String comments,
            int messageChars) {
        boolean graded = report.verdict() == Verdict.GRADED;
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("version", 1)
                .put("status", graded ? status(report.passed()) : "error")
                .put("max_score", report.maxScore());
        report.lab().terms().forEachField(root::put);
        ArrayNode tests = root.putArray("tests");
        List<Points> points = new ArrayList<>();
        if (graded) {
            for (ItemReport item : report.items()) {
                String id = item.item().id();
                String name = id + ": " + item.points() + " of " + item.item().points();
                String message = item.isFull() ? "" : texts.inFull(item, messageChars);
                tests.add(test(name, status(item.isFull()), message, command + " --task " + id));
                points.add(item.points());
            }
        } else {
            String reason = Harmless.block(NotGraded.withApology(report), messageChars);
            tests.add(test(NotGraded.title(report.verdict()), "error", reason, command));
            points.add(Points.ZERO);
        }
        if (mark.isPresent() ? !mark.get().equals(report.score()) : !why.isEmpty()) {
            Points change = mark.orElse(Points.ZERO).minus(report.score());
            String name = mark.map(given -> "your mark: " + given).orElse("no mark");
            tests.add(test(name, status(change.tenths() > 0), Harmless.block(why, messageChars), command));
            points.add(change);
        }
        if (!comments.isEmpty()) {
            tests.add(test(
                    "comments from your instructor", status(true), Harmless.block(comments, messageChars), command));
            points.add(Points.ZERO);
        }
        if (mark.isPresent()) {
            List<BigDecimal> scores = addends(points);
            for (int index = 0; index < scores.size(); index++) {
                ((ObjectNode) tests.get(index)).set("score", DecimalNode.valueOf(scores.get(index)));
            }
        }
        return JsonText.of(root);
    }

    private static ObjectNode test(String name, String status, String message, String command) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("status", status)
                .put("message", message)
                .put("test_code", command)
                .put("filename", "")
                .put("line_no", 0)
                .put("duration", 0);
    }

    private static String status(boolean passed) {
        return passed ? "pass" : "fail";
    }

    /**
     * The tests' scores. The reporter adds them as doubles, and would show 83.19999999999999. So the last score
     * that is not 0 is changed by a rounding error, if that makes the sum exact.
     */
    static List<BigDecimal> addends(List<Points> points) {
        List<BigDecimal> addends = new ArrayList<>();
        points.forEach(one -> addends.add(new BigDecimal(one.toString())));
        int last = points.size() - 1;
        while (last > 0 && points.get(last).equals(Points.ZERO)) {
            last--;
        }
        double before = 0;
        for (Points one : points.subList(0, last)) {
            before += one.value();
        }
        double total = points.stream().reduce(Points.ZERO, Points::plus).value();
        double adjustedLast = points.get(last).value();
        while (before + adjustedLast < total) {
            adjustedLast = Math.nextUp(adjustedLast);
        }
        while (before + adjustedLast > total) {
            adjustedLast = Math.nextDown(adjustedLast);
        }
        if (adjustedLast != points.get(last).value()) {
            addends.set(last, new BigDecimal(adjustedLast).round(DIGITS));
        }
        return addends;
    }
}
