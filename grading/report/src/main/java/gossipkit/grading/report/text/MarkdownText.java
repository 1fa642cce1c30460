package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.CourseTerms;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Escapes text and formats table rows for the Markdown pages and reports that the kit writes. */
public final class MarkdownText {

    private MarkdownText() {}

    /** A row of a table, with its line end. The cells are Markdown already. */
    public static String row(Object... cells) {
        return Stream.of(cells).map(Object::toString).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    public static String escape(String words) {
        return words.replaceAll("[\\\\`*_\\[\\]<>|#&~${}]", "\\\\$0");
    }

    /** A paragraph with the course's name, or nothing. */
    public static String course(CourseTerms terms) {
        return terms.course().map(name -> "Course: " + escape(name) + "\n\n").orElse("");
    }
}
