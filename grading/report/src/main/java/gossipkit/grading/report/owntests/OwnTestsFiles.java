package gossipkit.grading.report.owntests;

import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.Paint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes the report on one learner's tests in all formats. It ends with the lines that explain the final mark.
 *
 * @param learners the names of those who get the report, if the roster has them
 */
public record OwnTestsFiles(OwnTestsReport report, List<String> finalMark, Optional<String> learners) {

    public OwnTestsFiles(OwnTestsReport report, List<String> finalMark) {
        this(report, finalMark, Optional.empty());
    }

    /** Whose report this is. */
    public String name() {
        return learners.orElse(report.subject());
    }

    /** The explanation of the final mark, indented. */
    public String account() {
        return String.join("\n", finalMark).indent(2);
    }

    /** The line with the mark that counts, if that is not just the score. */
    public Optional<String> headline() {
        return finalMark.stream().findFirst().filter(line -> line.startsWith(Mark.HEADLINE));
    }

    public Page page() {
        return Page.of("Own tests: " + name()).withStyle("classreport.css");
    }

    /** The text of each file, by its name. */
    public Map<String, String> contents() {
        String head = new Feedback(List.of()).withLearners(learners).text();
        return new TreeMap<>(Map.of(
                "tests.json", OwnTestsJson.of(report),
                "tests.txt", head + OwnTestsText.of(report, Paint.PLAIN) + account(),
                "tests.md", OwnTestsText.markdown(report, head, account()),
                "tests.html", Templates.fill("owntests/tests.jte", this)));
    }
}
