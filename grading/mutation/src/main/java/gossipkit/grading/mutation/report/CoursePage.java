package gossipkit.grading.mutation.report;

import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import java.util.List;

/**
 * {@code index.html}: a row for each lab.
 *
 * @param reports in the order of the course
 */
public record CoursePage(List<InstructorReport> reports) {

    static String of(List<InstructorReport> reports) {
        return Templates.fill("mutation/index.jte", new CoursePage(reports));
    }

    public Page page() {
        return Page.of("How good the checks are - Gossip Kit").withStyle("instructor.css");
    }
}
