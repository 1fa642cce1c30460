package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.text.Paint;
import java.util.List;

/** The files with the report on one learner's tests. */
public final class OwnTestsFiles {

    private OwnTestsFiles() {}

    /** @param finalMark the lines of its sum, which the texts and the page end with */
    public static void write(OwnTestsReport report, List<String> finalMark, OutputFolder folder) {
        String account = String.join("\n", finalMark).indent(2);
        folder.write("tests.json", OwnTestsJson.of(report));
        folder.write("tests.txt", OwnTestsText.of(report, Paint.PLAIN) + account);
        folder.write("tests.md", OwnTestsText.markdown(report, account));
        folder.write("tests.html", Templates.fill("owntests/tests.jte", new OwnTestsPage(report, account)));
    }
}
