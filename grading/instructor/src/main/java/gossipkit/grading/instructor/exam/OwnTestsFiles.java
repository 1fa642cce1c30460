package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.text.Paint;
import java.util.stream.Collectors;

/** The files with the report on one learner's tests. */
public final class OwnTestsFiles {

    private OwnTestsFiles() {}

    /** @param feedback late days and other adjustments, which the texts and the page end with */
    public static void write(OwnTestsReport report, Feedback feedback, OutputFolder folder) {
        String account = account(report, feedback);
        folder.write("tests.json", OwnTestsJson.of(report));
        folder.write("tests.txt", OwnTestsText.of(report, Paint.PLAIN) + account);
        folder.write("tests.md", OwnTestsText.markdown(report, account));
        folder.write("tests.html", Templates.fill("owntests/tests.jte", new OwnTestsPage(report, account)));
    }

    private static String account(OwnTestsReport report, Feedback feedback) {
        if (feedback.adjustments().isEmpty() || !report.verdict().hasScore()) {
            return "";
        }
        return feedback.adjustments().stream()
                        .map(adjustment -> "  " + adjustment + "\n")
                        .collect(Collectors.joining())
                + "  final mark: " + feedback.points(report.score()) + " of " + OwnTestsReport.MAX + "\n";
    }
}
