package gossipkit.grading.instructor.publish;

/** Repairs links in older labs to learners' pages that have since become sections of other pages. */
public final class MovedPages {

    private MovedPages() {}

    public static String redirect(String text) {
        return text.replaceAll("(?<=\\.\\./docs/)(DEBUGGING|DIAGRAMS|LIMITS|MARKING)(?=(\\.fr)?\\.md)", "GRADING")
                .replace("../docs/SITES.md", "../docs/SIMULATE.md");
    }
}
