package gossipkit.grading.report.platform;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.Result;
import java.util.List;

/**
 * {@code junit.xml}, as Surefire writes it: one suite, a test case for the result, and one for each check, with its
 * item for a class. A broken rule is a failure, whatever else did not pass is an error, and only advice is skipped. Seed
 * and points are properties. A subject without a grade has one test case, which says why. Times are 0: a report says
 * nothing that differs from run to run. The instructor's comments are the output of the first test case.
 */
final class JunitReport {

    private static final int MESSAGE_CHARS_MAX = 300;
    private static final int NO_TIME = 0;

    private final GradeReport report;
    private final String suite;
    private final FailureText failures;
    private final XmlElement root = new XmlElement("testsuite");
    private final XmlElement properties = root.add("properties");
    private int tests;
    private int failed;
    private int errors;
    private int skipped;

    private JunitReport(GradeReport report, FailureText failures) {
        this.report = report;
        this.suite = "gossipkit." + report.lab();
        this.failures = failures;
    }

    static String of(GradeReport report, ReplayCommands commands, int hintSteps, List<String> comments) {
        return new JunitReport(report, new FailureText(commands, hintSteps)).write(comments);
    }

    private String write(List<String> comments) {
        writeProperties();
        XmlElement first = report.verdict() == Verdict.GRADED ? writeResult() : writeReason();
        if (!comments.isEmpty()) {
            first.add("system-out").text(String.join("\n", comments));
        }
        if (report.verdict() == Verdict.GRADED) {
            report.guarantees().forEach(check -> writeCase(Item.GUARANTEES, check, false));
            report.allItems()
                    .forEach(item ->
                            item.checks().forEach(check -> writeCase(item.item(), check, item.isAdvice(check))));
        }
        return root.attribute("name", suite)
                .attribute("time", NO_TIME)
                .attribute("tests", tests)
                .attribute("errors", errors)
                .attribute("skipped", skipped)
                .attribute("failures", failed)
                .document();
    }

    private void writeProperties() {
        writeProperty("kit", report.header().kit());
        writeProperty("fingerprint", Fingerprint.of(report.lab()));
        writeProperty("subject", report.subject());
        report.lab().terms().forEachField(this::writeProperty);
        report.header().seed().ifPresent(seed -> writeProperty("seed", seed));
        writeProperty("verdict", report.verdict());
        writeProperty("score", report.score());
        writeProperty("maxScore", report.maxScore());
        report.items().forEach(item -> writePoints("item.", item));
        if (!report.bonusItems().isEmpty()) {
            writeProperty("bonus", report.bonus());
            report.bonusItems().forEach(item -> writePoints("bonus.", item));
        }
    }

    private void writePoints(String kind, ItemReport item) {
        writeProperty(kind + item.item().id() + ".points", item.points());
        writeProperty(kind + item.item().id() + ".maxPoints", item.item().points());
    }

    private void writeProperty(String name, Object value) {
        properties.add("property").attribute("name", name).attribute("value", value);
    }

    private XmlElement writeResult() {
        XmlElement testCase = addCase(suite, "passes");
        Result.reason(report).ifPresent(why -> addProblem(testCase, true, Result.of(report), Outcome.FAILED, why));
        return testCase;
    }

    private void writeCase(Item item, CheckReport check, boolean isAdvice) {
        String id = item.id();
        String name = check.id().replaceFirst("^" + id + "\\.", "");
        XmlElement testCase = addCase(suite + "." + id, name);
        if (isAdvice) {
            skipped++;
            testCase.add("skipped").attribute("message", "advice: " + FailureText.reason(check, MESSAGE_CHARS_MAX));
        } else if (!check.passed()) {
            String message = FailureText.reason(check, MESSAGE_CHARS_MAX);
            Object type = check.isUnwritten() ? "NOT_WRITTEN" : check.outcome();
            addProblem(testCase, check.outcome() == Outcome.FAILED, message, type, failures.full(check));
        }
    }

    private XmlElement writeReason() {
        Verdict why = report.verdict();
        XmlElement testCase = addCase(suite, "can be graded");
        addProblem(testCase, false, NotGraded.title(why), why, NotGraded.withApology(report));
        return testCase;
    }

    private XmlElement addCase(String className, String name) {
        tests++;
        return root.add("testcase")
                .attribute("name", name)
                .attribute("classname", className)
                .attribute("time", NO_TIME);
    }

    /** Says why a test case did not pass: a {@code failure}, or else an {@code error}. */
    private void addProblem(XmlElement testCase, boolean isFailure, String message, Object type, String text) {
        failed += isFailure ? 1 : 0;
        errors += isFailure ? 0 : 1;
        testCase.add(isFailure ? "failure" : "error")
                .attribute("message", message)
                .attribute("type", type)
                .text(text);
    }
}
