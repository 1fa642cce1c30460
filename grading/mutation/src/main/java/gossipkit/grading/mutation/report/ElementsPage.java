package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;

/**
 * {@code mutation-report.html}: the report that all tools for mutation tests share, by mutation-testing-elements, on
 * one page.
 */
public record ElementsPage(Page page, InstructorReport report) {

    private static final String LIBRARY = "/elements/mutation-test-elements.js";

    /**
     * The page.
     *
     * @param json {@code mutation-report.json}
     * @throws gossipkit.grading.core.base.GraderFault if the library is not on the class path
     */
    static String of(InstructorReport report, String json) {
        Lab lab = report.lab();
        // In JSON a < can only be in a string; what the sources say must not end the script.
        String data = json.replace("<", "\\u003c");
        String script = "\n" + Resource.text(ElementsPage.class, LIBRARY).replace("</script", "<\\/script")
                + "\ndocument.querySelector('mutation-test-report-app').setAttribute('title-postfix', '" + lab
                + " - Gossip Kit');"
                + "\ndocument.querySelector('mutation-test-report-app').report = " + data + ";\n";
        Page shared = Page.of("Mutation report of " + lab + " - Gossip Kit");
        String style = shared.style() + "body { overflow-wrap: normal; }";
        Page page = new Page(shared.title(), style, shared.script() + script, false);
        return Templates.fill("mutation/elements.jte", new ElementsPage(page, report));
    }
}
