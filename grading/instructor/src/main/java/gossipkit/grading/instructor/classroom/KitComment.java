package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** What prevents a pass, apart from the points. */
    private static final String OBSTACLE = "makes (?:a classic mistake|classic mistakes): " + TEXT + "*\\(\\w\\)"
            + "|(?:breaks|has not shown) the guarantee \"" + TEXT + "*?\"(?: and \\d+ more)?";

    private static final String OF_CLASS = "(?<below>not )?passed: (?<score>" + SCORE + ") of 100"
            + "(?:, (?:but|and) it (?:" + OBSTACLE + "))?"
            + "|final mark: (?<final>" + SCORE + ") of 100, (?<finallyBelow>not )?passed" + ADJUSTED;

    private static final String OF_TESTS = "score (?<tests>" + SCORE + ") of 100: \\d+ of \\d+ mutants killed by \\d+"
            + " tests?(?:, \\d+ of them wrong)?" + ADJUSTED + "?";

    private static final String OF_HUNT =
            "(?:(?<shown>shown)|not shown: " + TEXT + "*); " + "(?:(?<mended>mended)(?:; graded file: " + TEXT
                    + "*?\\.java)?" + ADJUSTED + "?|not mended: " + TEXT + "*)";

    private static final String NOT_GRADED = "not graded: (?:it does not compile|there is no usable class|it uses what"
            + "|the tests |no tests |no Java file |\\d+ Java files |" + TEXT + "* is neither a folder)" + TEXT + "*"
            + "|(?:" + Gradebook.NOTHING + "|" + Gradebook.NO_FILE + ")" + ADJUSTED;

    private static final Pattern OWN = Pattern.compile(
            "(?<=^|[>\\n]|[.!?] )(?:" + String.join("|", OF_CLASS, OF_TESTS, OF_HUNT, NOT_GRADED) + ")");

    private static final Pattern TAGS = Pattern.compile("<[^>]*>");
    private static final Pattern ADJUSTMENT = Pattern.compile(": ([-+]\\d{1,8}\\.\\d)(?=;|$)");
    private static final Points HALF_OF_A_HUNT = Points.of(50);

    private KitComment() {}

    /** The comment with that remark in place of the kit's earlier one. One of the instructor alone stays as it is. */
    static String updated(String comment, String remark) {
        // Moodle reads it as HTML, and a compiler's message quotes the submission.
        String html = CommentHtml.ofText(CsvLine.text(remark));
        return comment.isEmpty() ? html : OWN.matcher(comment).replaceFirst(Matcher.quoteReplacement(html));
    }

    static boolean isIn(String comment) {
        return OWN.matcher(comment).find();
    }

    /** Whether somebody else has written into the comment. */
    static boolean hasOtherText(String comment) {
        return !TAGS.matcher(OWN.matcher(comment).replaceFirst(""))
                .replaceAll("")
                .isBlank();
    }

    /**
     * The mark that the kit gave together with that comment; empty if the comment is not the kit's.
     *
     * @param passMark in points of 100
     */
    static Optional<Mark> markIn(String comment, int passMark) {
        Matcher own = OWN.matcher(comment);
        if (!own.find()) {
            return Optional.empty();
        }
        Optional<Points> stated = Stream.of(own.group("score"), own.group("final"))
                .filter(Objects::nonNull)
                .findFirst()
                .map(KitComment::points);
        if (stated.isPresent()) {
            boolean passed = own.group("below") == null && own.group("finallyBelow") == null;
            return Optional.of(new Mark(stated.get(), stated.get(), passed, own.group()));
        }
        List<Feedback.Adjustment> adjustments = ADJUSTMENT
                .matcher(own.group())
                .results()
                .map(found -> new Feedback.Adjustment(points(found.group(1)), ""))
                .toList();
        return Optional.of(Mark.of(scoreIn(own), own.group(), new Feedback(adjustments, List.of()), passMark));
    }

    private static Points scoreIn(Matcher own) {
        if (own.group("tests") != null) {
            return points(own.group("tests"));
        }
        return (own.group("shown") == null ? Points.ZERO : HALF_OF_A_HUNT)
                .plus(own.group("mended") == null ? Points.ZERO : HALF_OF_A_HUNT);
    }

    private static Points points(String withOneDecimal) {
        return new Points(new BigDecimal(withOneDecimal).unscaledValue().intValueExact());
    }
}
