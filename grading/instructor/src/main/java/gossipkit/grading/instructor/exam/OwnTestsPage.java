package gossipkit.grading.instructor.exam;

import gossipkit.grading.report.html.Page;

/**
 * What {@code tests.html} shows.
 *
 * @param account late days and other adjustments, a line for each; empty if there are none
 */
public record OwnTestsPage(OwnTestsReport report, String account) {

    public Page page() {
        return Page.of("Own tests: " + report.subject()).withStyle("classreport.css");
    }
}
