package gossipkit.grading.mutation.report;

import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import java.util.List;

/** The data for {@code index.html} of the mutation report, which has a row for each lab, in the course's order. */
public record CoursePage(List<InstructorReport> reports) {

    static String of(List<InstructorReport> reports) {
        return Templates.fill("mutation/index.jte", new CoursePage(reports));
    }

    public Page page() {
        return Page.of(MutationPhrases.TITLE + " - Gossip Kit").withStyle("instructor.css");
    }
}
