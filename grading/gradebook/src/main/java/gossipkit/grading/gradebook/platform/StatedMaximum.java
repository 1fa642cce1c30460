package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.CellNumbers;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the header of a column says about the highest mark, as in {@code Lab [20]}.
 *
 * @param title the header without that statement
 * @param points empty if the number could also mean something else, such as a weight, a year or an id
 */
record StatedMaximum(String title, Optional<BigDecimal> points) {

    private static final String NUMBER = "(?<number>\\d++(?:[.,]\\d++)*+)";
    private static final String UNIT = "(?:p|pts?|points?|marks?|pkte?|punkte?n?|ptos?|puntos?)(?!\\p{L})\\.?";
    private static final String OUT_OF = "(?:(?<!\\p{L})(?:m[aá]x(?:imum|imal|imo)?|out of|sur|sobre|(?<!\\d )von)"
            + "|(?<!\\d)/|(?<![\\d.,])0\\h*(?:-|–|\\.\\.|to))";

    /** The rest of a bracket that is open, and Blackboard's number of the column. */
    private static final String REST = "(?:[^(\\[<]*?[)\\]>])?(?: ?\\|\\d+)?";

    private static final List<Pattern> CLEAR = patterns(
            "\\[Total Pts: " + NUMBER + "(?: Score)?(?=])",
            "Points Grade <Numeric MaxPoints:" + NUMBER,
            "(?:[(\\[]" + UNIT + "[,:\\h]*)?" + OUT_OF + "[.:=\\h]*(?:(?:" + UNIT + "|score|grade)[:=\\h]*)?" + NUMBER
                    + "(?!\\h*%|/)(?:\\h*" + UNIT + ")?",
            "(?:[(\\[:]|(?<!\\d)[,–-]|(?<=\\d)[,\\h]\\h*)\\h*" + NUMBER + "\\h*(?:" + UNIT + "|max(?!\\p{L}))",
            "[(\\[]" + UNIT + "[:=\\h]+" + NUMBER,
            "\\[\\h*" + NUMBER + "\\h*(?=])",
            "(?<![\\d.,])(?<number>100)\\h*%");

    /** Canvas writes the id of an assignment so, and people write a year, a week or the number of a copy. */
    private static final List<Pattern> IN_PARENTHESES = patterns("\\(\\h*" + NUMBER + "\\h*(?=\\))");

    private static final List<Pattern> UNCLEAR = patterns(
            "\\[[^\\[\\]]*\\d[^\\[\\]]*(?=] ?\\|\\d)",
            "\\[Total Pts:",
            NUMBER + "\\h*%",
            NUMBER + "\\h*" + UNIT + "$",
            "(?<!\\d{4})(?:/|\\hvon)\\h*" + NUMBER + "$");

    private static final BigDecimal POINTS_MAX = BigDecimal.valueOf(1_000);

    /** The numbers in parentheses that count as a maximum: the multiples of 5 up to 100. */
    private static final Pattern ROUND = Pattern.compile("(100|[1-9]0|[1-9]?5)([.,]0{1,2})?");

    private static List<Pattern> patterns(String... statements) {
        return Stream.of(statements)
                .map(statement -> Pattern.compile("(?iu)" + statement + REST))
                .toList();
    }

    /**
     * Empty if the header has no number that could be a maximum.
     *
     * @param hasIds whether the table may come from Canvas, so that a number in parentheses may be an id
     */
    static Optional<StatedMaximum> in(String header, boolean hasIds) {
        return first(CLEAR, header, number -> true)
                .or(() -> first(IN_PARENTHESES, header, ROUND.asMatchPredicate().and(any -> !hasIds)))
                .or(() -> find(UNCLEAR, header)
                        .map(found -> new StatedMaximum(found.replaceFirst(" "), Optional.empty())));
    }

    private static Optional<StatedMaximum> first(List<Pattern> statements, String header, Predicate<String> isMaximum) {
        return find(statements, header).map(found -> {
            Optional<BigDecimal> points = Optional.of(found.group("number"))
                    .filter(isMaximum)
                    .flatMap(number -> CellNumbers.parse(number.replaceAll("[.,](?=000$)", "")))
                    .filter(number -> number.signum() > 0 && number.compareTo(POINTS_MAX) <= 0)
                    .map(BigDecimal::stripTrailingZeros);
            String title = found.replaceFirst(" ");
            boolean statesAnother = find(CLEAR, title).isPresent();
            return new StatedMaximum(title, points.filter(any -> !statesAnother));
        });
    }

    private static Optional<Matcher> find(List<Pattern> statements, String header) {
        return statements.stream()
                .map(statement -> statement.matcher(header))
                .filter(Matcher::find)
                .findFirst();
    }
}
