package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.TextReport;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code gradescope.json}, to be copied to {@code /autograder/results/results.json}: a box for each item, with all its
 * failures, and above them what there is to say of the whole. The boxes of the bonus have no score: it is no part of
 * the total. A subject without a grade has one box, which says why. There is no {@code execution_time}: a report says
 * nothing that differs from run to run.
 */
public final class GradescopeReport {

    /** What one box shows of its failures, in bytes. */
    static final int BOX_BYTES_MAX = 60_000;

    // Never md or html: what a submission says is shown as it is.
    private static final String FORMAT = "text";
    private static final String SHOWN = "visible";
    private static final String SCORE = "score";
    private static final String PASSED = "passed";
    private static final String FAILED = "failed";
    private static final String HIDDEN = "hidden";

    private GradescopeReport() {}

    /**
     * The report with a mark as its score. Gradescope then ignores the sum of the boxes.
     *
     * @param account how the mark was computed, or why there is none, and the instructor's comments
     */
    static String of(
            GradeReport report, ReplayCommands commands, int hintSteps, Optional<Points> mark, List<String> account) {
        return JsonText.of(tree(report, commands, hintSteps, mark.map(Points::value), account));
    }

    /**
     * The report of a package, with a mark that is scaled to the assignment's points.
     *
     * @param account how the mark was computed, a line each
     * @param onTests the report on the learner's own tests
     */
    public static String marked(
            GradeReport report, int hintSteps, double mark, List<String> account, Optional<String> onTests) {
        ObjectNode root = tree(
                report,
                ReplayCommands.inHandout(Subject.Starter.argumentFor(report.lab())),
                hintSteps,
                Optional.of(mark),
                account);
        String output = root.get("output").asString("")
                + onTests.map(text -> "\nYour tests\n\n" + text).orElse("");
        return JsonText.of(root.put("output", output));
    }

    /** The mark and the report in a lab where learners write only tests. It has no tasks, and so no boxes. */
    public static String ofTests(String report, double mark) {
        return JsonText.of(withOutput(JsonNodeFactory.instance.objectNode().put(SCORE, mark), report));
    }

    private static ObjectNode withOutput(ObjectNode root, String output) {
        root.put("output", output);
        root.put("output_format", FORMAT);
        root.put("visibility", SHOWN);
        root.put("stdout_visibility", HIDDEN);
        root.putArray("tests");
        return root;
    }

    private static ObjectNode tree(
            GradeReport report, ReplayCommands commands, int hintSteps, Optional<Double> mark, List<String> account) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        mark.ifPresent(points -> root.put(SCORE, points));
        String output =
                (account.isEmpty() ? "" : String.join("\n", account) + "\n\n") + summary(report, commands, hintSteps);
        ArrayNode tests = withOutput(root, output).withArrayProperty("tests");
        if (report.verdict() == Verdict.GRADED) {
            ItemText texts = new ItemText(commands, hintSteps);
            report.items().forEach(item -> addBox(tests, item, texts.inFull(item, BOX_BYTES_MAX)));
            report.bonusItems().forEach(item -> addBoxOfBonus(tests, item, texts.inFull(item, BOX_BYTES_MAX)));
        } else {
            addBoxOfReason(tests, report);
        }
        if (mark.isEmpty()) {
            // Gradescope would add up the boxes. Without any score, it says that the autograder failed.
            tests.forEach(box -> ((ObjectNode) box).remove(SCORE));
        }
        return root;
    }

    private static void addBox(ArrayNode tests, ItemReport report, String failures) {
        Item item = report.item();
        ObjectNode box = tests.addObject().put(SCORE, report.points().value()).put("max_score", item.points());
        fill(box, report.isFull(), item.id(), item.task(), failures, item.category());
    }

    private static void addBoxOfBonus(ArrayNode tests, ItemReport report, String failures) {
        Item item = report.item();
        String output = report.points() + " of " + item.points() + " points\n" + failures;
        fill(tests.addObject(), report.isFull(), "bonus: " + item.id(), item.task(), output, item.category());
    }

    private static void addBoxOfReason(ArrayNode tests, GradeReport report) {
        Verdict why = report.verdict();
        ObjectNode box = tests.addObject().put(SCORE, report.score().value()).put("max_score", report.maxScore());
        fill(box, false, NotGraded.title(why), "1", NotGraded.withApology(report) + "\n", why.name());
    }

    private static void fill(ObjectNode box, boolean passed, String name, String number, String output, String tag) {
        box.put("status", passed ? PASSED : FAILED);
        box.put("name", name);
        box.put("number", number);
        box.put("output", output);
        box.put("output_format", FORMAT);
        box.putArray("tags").add(tag);
        box.put("visibility", SHOWN);
    }

    private static String summary(GradeReport report, ReplayCommands commands, int hintSteps) {
        String apology =
                NotGraded.apology(report.verdict()).map(text -> text + "\n\n").orElse("");
        return apology + TextReport.summary(report, commands, hintSteps);
    }
}
