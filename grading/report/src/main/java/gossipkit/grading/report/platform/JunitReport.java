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
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code junit.xml}, as Surefire writes it: one suite, a test case for the result, and one for each check, with its
 * item for a class. A broken rule is a failure, whatever else did not pass is an error, and nothing is skipped. Seed
 * and points are properties. A subject without a grade has one test case, which says why. Times are 0: a report says
 * nothing that differs from run to run.
 */
final class JunitReport {

    private static final int MESSAGE_CHARS_MAX = 300;
    private static final int NO_TIME = 0;

    private final GradeReport report;
    private final String suite;
    private final FailureText failures;
    private final XmlText xml = new XmlText();

    /** Why a test case did not pass: a {@code failure} or an {@code error}. */
    private record Problem(String element, String message, Object type, String text) {}

    private JunitReport(GradeReport report, FailureText failures) {
        this.report = report;
        this.suite = "gossipkit." + report.lab();
        this.failures = failures;
    }

    static String of(GradeReport report, String subject, int hintSteps) {
        return new JunitReport(report, new FailureText(Paint.PLAIN, subject, hintSteps)).write();
    }

    private String write() {
        if (report.verdict() == Verdict.GRADED) {
            List<CheckReport> checks = Stream.concat(
                            report.guarantees().stream(),
                            report.allItems().stream().flatMap(item -> item.checks().stream()))
                    .toList();
            long notPassed = checks.stream().filter(check -> !check.passed()).count();
            long failed = checks.stream().filter(JunitReport::isFailure).count();
            int below = report.passed() ? 0 : 1;
            startSuite(checks.size() + 1, failed + below, notPassed - failed);
            writeResult();
            report.guarantees().forEach(check -> writeCase(Item.GUARANTEES, check));
            report.allItems().forEach(item -> item.checks().forEach(check -> writeCase(item.item(), check)));
        } else {
            startSuite(1, 0, 1);
            writeReason();
        }
        xml.end();
        return xml.finished();
    }

    private void startSuite(int tests, long failed, long errors) {
        xml.start("testsuite")
                .attribute("name", suite)
                .attribute("time", NO_TIME)
                .attribute("tests", tests)
                .attribute("errors", errors)
                .attribute("skipped", 0)
                .attribute("failures", failed);
        xml.start("properties");
        writeProperties();
        xml.end();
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
        xml.empty("property").attribute("name", name).attribute("value", value);
    }

    private void writeResult() {
        writeCase(
                suite,
                "passes",
                Result.reason(report).map(why -> new Problem("failure", Result.of(report), Outcome.FAILED, why)));
    }

    private void writeCase(Item item, CheckReport check) {
        String id = item.id();
        String name = check.id().replaceFirst("^" + id + "\\.", "");
        writeCase(suite + "." + id, name, check.passed() ? Optional.empty() : Optional.of(problem(check)));
    }

    private Problem problem(CheckReport check) {
        return new Problem(
                isFailure(check) ? "failure" : "error",
                FailureText.reason(check, MESSAGE_CHARS_MAX),
                check.isUnwritten() ? "NOT_WRITTEN" : check.outcome(),
                failures.full(check));
    }

    private void writeReason() {
        Verdict why = report.verdict();
        Problem problem = new Problem("error", NotGraded.title(why), why, NotGraded.withApology(report));
        writeCase(suite, "can be graded", Optional.of(problem));
    }

    private void writeCase(String className, String name, Optional<Problem> problem) {
        XmlText testCase = problem.isPresent() ? xml.start("testcase") : xml.empty("testcase");
        testCase.attribute("name", name).attribute("classname", className).attribute("time", NO_TIME);
        problem.ifPresent(why -> {
            xml.start(why.element())
                    .attribute("message", why.message())
                    .attribute("type", why.type())
                    .text(why.text())
                    .end();
            xml.end();
        });
    }

    private static boolean isFailure(CheckReport check) {
        return check.outcome() == Outcome.FAILED;
    }
}
