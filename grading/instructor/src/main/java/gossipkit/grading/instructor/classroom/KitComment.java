package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kit's own text in Moodle's feedback comments, which instructors write into as well. Worksheets hold the text of
 * all releases, so a form may be added here, but none removed.
 */
final class KitComment {

    private static final String SCORE = "\\d{1,3}\\.\\d";

    /** The kit's text has no line break and no tag. */
    private static final String TEXT = "[^<\\r\\n]";

    /** Each adjustment ends with its points, unless the comment was cut. */
    private static final String ADJUSTED = "(?:; " + TEXT + "{300,}\\.\\.\\.|; " + TEXT + "*: [-+]\\d+\\.\\d)";

    private static final Pattern OWN = Pattern.compile("(?<=^|[>\\n]|[.!?] )(?:"
            + "(?:not )?passed: (?<score>" + SCORE + ") of 100"
            + "(?:, but it makes (?:a classic mistake|classic mistakes): " + TEXT + "*\\(\\w\\))?"
            + "|final mark: (?<final>" + SCORE + ") of 100, (?:not )?passed" + ADJUSTED
            + "|(?<ungraded>not graded): (?:it does not compile|there is no usable class|it uses what)" + TEXT + "*"
            + "|handed in nothing" + ADJUSTED
            + "|(?:(?<shown>shown)|not shown: " + TEXT + "*); "
            + "(?:(?<mended>mended)(?:; graded file: " + TEXT + "*?\\.java)?" + ADJUSTED + "?|not mended: " + TEXT
            + "*))");

    private static final Pattern ADJUSTMENT = Pattern.compile(": ([-+]\\d{1,8}\\.\\d)(?=;|$)");
    private static final Points HALF_OF_A_HUNT = Points.of(50);

    private KitComment() {}

    /** The cell with that remark in place of the kit's earlier one. A comment of the instructor alone stays as it is. */
    static String updated(String cell, String remark) {
        // Moodle reads it as HTML, and a compiler's message quotes the submission.
        String html = CsvLine.text(remark.replace("&", "&amp;").replace("<", "&lt;"));
        return cell.isEmpty() ? html : OWN.matcher(cell).replaceFirst(Matcher.quoteReplacement(html));
    }

    /** The mark that the kit gave together with that comment; empty if the comment is not the kit's. */
    static Optional<Points> markIn(String cell) {
        Matcher own = OWN.matcher(cell);
        if (!own.find()) {
            return Optional.empty();
        }
        if (own.group("ungraded") != null) {
            return Optional.of(Points.ZERO);
        }
        String stated = own.group("score") != null ? own.group("score") : own.group("final");
        if (stated != null) {
            return Optional.of(points(stated));
        }
        Points score = (own.group("shown") == null ? Points.ZERO : HALF_OF_A_HUNT)
                .plus(own.group("mended") == null ? Points.ZERO : HALF_OF_A_HUNT);
        List<Feedback.Adjustment> adjustments = ADJUSTMENT
                .matcher(own.group())
                .results()
                .map(found -> new Feedback.Adjustment(points(found.group(1)), ""))
                .toList();
        return Optional.of(new Feedback(adjustments, List.of()).points(score));
    }

    private static Points points(String withOneDecimal) {
        return new Points(new BigDecimal(withOneDecimal).unscaledValue().intValueExact());
    }
}
