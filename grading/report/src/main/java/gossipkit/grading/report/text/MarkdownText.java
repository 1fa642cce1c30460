package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.CourseTerms;

/** Puts an instructor's words into Markdown pages. */
public final class MarkdownText {

    private MarkdownText() {}

    /** Escapes each character that Markdown would interpret. */
    public static String escape(String words) {
        return words.replaceAll("[\\\\`*_\\[\\]<>|#&~${}]", "\\\\$0");
    }

    /** A paragraph with the course's name, or nothing. */
    public static String course(CourseTerms terms) {
        return terms.course().map(name -> "Course: " + escape(name) + "\n\n").orElse("");
    }
}
