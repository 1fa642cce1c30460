package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Numbers;
import gossipkit.grading.instructor.classroom.table.Row;
import gossipkit.grading.instructor.classroom.table.Table;
import gossipkit.grading.instructor.classroom.table.Words;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The roster's column for the marks.
 *
 * @param index counted from 0; behind the last one if the column is new
 * @param maximum what the assignment is worth, if the roster says so
 * @param scale what the column takes in place of points
 */
record MarkColumn(int index, String name, Optional<BigDecimal> maximum, Optional<PassScale> scale) {

    private static final Column MAXIMUM =
            Column.text("Maximum grade", "Bestwertung", "Maximale Bewertung", "Note maximale", "Calificación máxima");
    private static final Column SCALE = Column.text("Scale", "Skala", "Bewertungsskala", "Barème", "Escala");
    private static final int DECIMALS_MIN = 2;
    private static final int LIST_CHARS_MAX = 1_000;

    private MarkColumn(int index, String name, Optional<BigDecimal> maximum) {
        this(index, name, maximum, Optional.empty());
    }

    /**
     * @param assignment the name of the column; for Canvas, some whole words of it will do
     * @throws UsageError if the roster has no place for the marks, or no usable maximum
     */
    static MarkColumn of(Table roster, String assignment) {
        return switch (RosterFormat.of(roster)) {
            case MOODLE -> ofMoodle(roster);
            case CANVAS -> ofCanvas(roster, assignment);
            case PLAIN -> ofPlain(roster, assignment);
        };
    }

    private static MarkColumn ofMoodle(Table roster) {
        int grade = roster.indexOf(RosterFormat.GRADE);
        int column = roster.indexOf(MAXIMUM);
        if (column < 0 && roster.indexOf(SCALE) >= 0) {
            PassScale scale = PassScale.of(roster.rows().get(0), roster.indexOf(SCALE));
            return new MarkColumn(grade, roster.header().get(grade), Optional.empty(), Optional.of(scale));
        }
        if (column < 0) {
            throw new UsageError(roster.source() + " has no column Maximum grade or Scale: grade this assignment in"
                    + " points, or with a scale of two items");
        }
        List<Row> rows = roster.rows().stream()
                .filter(row -> !row.cell(column).isEmpty())
                .toList();
        Row first = rows.isEmpty() ? roster.rows().get(0) : rows.get(0);
        BigDecimal maximum = maximumIn(first, column);
        for (Row row : rows) {
            if (row.number(column).compareTo(maximum) != 0) {
                throw row.wrong(column, "differs from " + first.cell(column) + " above: download the worksheet again");
            }
        }
        return new MarkColumn(grade, roster.header().get(grade), Optional.of(maximum));
    }

    private static MarkColumn ofCanvas(Table roster, String assignment) {
        List<String> words = Words.of(assignment);
        List<Integer> meant = assignments(
                roster,
                name -> Words.of(name).equals(words) || Words.of(titleOf(name)).equals(words));
        if (meant.isEmpty() && !words.isEmpty()) {
            meant = assignments(roster, name -> Collections.indexOfSubList(Words.of(name), words) >= 0);
        }
        if (meant.size() != 1) {
            String choice = (meant.isEmpty() ? assignments(roster, name -> true) : meant)
                    .stream()
                            .map(index -> "\"" + roster.header().get(index) + "\"")
                            .collect(Collectors.joining(", "));
            throw new UsageError(roster.source() + " has " + (meant.isEmpty() ? "no" : meant.size())
                    + " assignments with \"" + assignment + "\" as whole words in their names: choose one with"
                    + " --column, from " + Harmless.line(choice, LIST_CHARS_MAX));
        }
        Row possible = pointsPossible(roster)
                .orElseThrow(() -> new UsageError(roster.source()
                        + " has no row Points Possible, so the maximum is unknown: export the gradebook again"));
        int index = meant.get(0);
        return new MarkColumn(index, roster.header().get(index), Optional.of(maximumIn(possible, index)));
    }

    private static List<Integer> assignments(Table roster, Predicate<String> isMeant) {
        Predicate<String> wanted = RosterFormat.ASSIGNMENT.asMatchPredicate().and(isMeant);
        return IntStream.range(0, roster.header().size())
                .filter(index -> wanted.test(roster.header().get(index)))
                .boxed()
                .toList();
    }

    private static String titleOf(String assignment) {
        return RosterFormat.ASSIGNMENT.matcher(assignment).replaceFirst("$1");
    }

    private static MarkColumn ofPlain(Table roster, String assignment) {
        int index = Words.key(assignment).isEmpty() ? -1 : roster.indexOf(Column.text(assignment));
        if (index < 0) {
            return new MarkColumn(ImportFile.widthOf(roster), assignment, Optional.empty());
        }
        return new MarkColumn(
                index, roster.header().get(index), pointsPossible(roster).map(row -> maximumIn(row, index)));
    }

    private static Optional<Row> pointsPossible(Table roster) {
        return roster.rows().stream().filter(RosterFormat::isPointsPossible).findFirst();
    }

    private static BigDecimal maximumIn(Row row, int column) {
        if (row.cell(column).isEmpty() || row.number(column).signum() <= 0) {
            throw row.wrong(
                    column,
                    "cannot be the maximum: give the assignment more than 0 points, and download the file again");
        }
        return row.number(column).stripTrailingZeros();
    }

    /** What the cell says for that mark. */
    String cell(Mark mark) {
        return scale.map(items -> items.item(mark.passed()))
                .orElseGet(() -> scaled(mark.points()).toPlainString());
    }

    /** Whether the cell has exactly that mark. */
    boolean has(String cell, Mark mark) {
        return scale.isPresent()
                ? cell.equals(cell(mark))
                : Numbers.parse(cell)
                        .filter(present -> present.compareTo(scaled(mark.points())) == 0)
                        .isPresent();
    }

    /** Whether the cell has that mark, which Moodle may have rounded to the decimals of its assignment. */
    boolean hasRounded(String cell, Mark mark) {
        return scale.isPresent()
                ? has(cell, mark)
                : Numbers.parse(cell)
                        .filter(present ->
                                present.equals(scaled(mark.points()).setScale(present.scale(), RoundingMode.HALF_UP)))
                        .isPresent();
    }

    /** Points of 100, out of the maximum of this column. */
    private BigDecimal scaled(Points points) {
        BigDecimal percent = BigDecimal.valueOf(points.tenths(), 1);
        return maximum.map(all -> all.multiply(percent)
                        .movePointLeft(2)
                        .setScale(Math.max(DECIMALS_MIN, all.scale()), RoundingMode.HALF_UP))
                .orElse(percent);
    }

    @Override
    public String toString() {
        return "column \"" + name + "\", "
                + scale.map(items -> "as " + items)
                        .orElse("out of "
                                + maximum.map(BigDecimal::toPlainString).orElse("100"));
    }
}
