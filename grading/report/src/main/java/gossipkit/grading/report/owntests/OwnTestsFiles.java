package gossipkit.grading.report.owntests;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.text.Paint;
import java.util.List;

/** Writes the report on one learner's tests in all formats. It ends with the lines that explain the final mark. */
public record OwnTestsFiles(OwnTestsReport report, List<String> finalMark) {

    /** The explanation of the final mark, indented. */
    public String account() {
        return String.join("\n", finalMark).indent(2);
    }

    public Page page() {
        return Page.of("Own tests: " + report.subject()).withStyle("classreport.css");
    }

    public void write(OutputFolder folder) {
        folder.write("tests.json", OwnTestsJson.of(report));
        folder.write("tests.txt", OwnTestsText.of(report, Paint.PLAIN) + account());
        folder.write("tests.md", OwnTestsText.markdown(report, account()));
        folder.write("tests.html", Templates.fill("owntests/tests.jte", this));
    }
}
