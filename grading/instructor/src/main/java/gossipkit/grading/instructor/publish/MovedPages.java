package gossipkit.grading.instructor.publish;

/** Labs that were written with an earlier release link to learners' pages that are now sections of other pages. */
public final class MovedPages {

    private MovedPages() {}

    /** Points each such link in a text to the page that has the section. */
    public static String redirect(String text) {
        return text.replaceAll("(?<=\\.\\./docs/)(DEBUGGING|DIAGRAMS|LIMITS|MARKING)(?=(\\.fr)?\\.md)", "GRADING")
                .replace("../docs/SITES.md", "../docs/SIMULATE.md");
    }
}
