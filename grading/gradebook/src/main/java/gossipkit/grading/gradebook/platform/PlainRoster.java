package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The format of a roster that no known platform has written: any table with names, ids or e-mail addresses. */
public record PlainRoster(Table table) implements RosterFormat {

    private static final Column OF_CANVAS = Column.text("SIS User ID", "SIS Login ID", "Canvas user ID", "Canvas ID");

    /** The column with that name, or else with that name and a maximum, or else a new one. */
    @Override
    public MarkColumn column(String assignment) {
        int index = NormalizedWords.key(assignment).isEmpty() ? -1 : indexOf(assignment);
        if (index < 0) {
            return new MarkColumn(table.width(), assignment, NormalizedWords.key(assignment), maximumIn(assignment));
        }
        String name = table.header().get(index);
        Optional<BigDecimal> maximum =
                pointsPossible().map(row -> maximumIn(row, index)).or(() -> maximumIn(name));
        return new MarkColumn(index, name, NormalizedWords.key(name), maximum);
    }

    private int indexOf(String assignment) {
        int exact = table.indexOf(Column.text(assignment));
        List<String> titled = table.header().stream()
                .filter(name -> statedIn(name)
                        .filter(stated -> NormalizedWords.key(stated.title()).equals(NormalizedWords.key(assignment)))
                        .isPresent())
                .toList();
        if (exact >= 0 || titled.isEmpty()) {
            return exact;
        }
        if (titled.size() > 1) {
            throw new UsageError(table.source() + ": the columns \"" + Harmless.name(titled.get(0)) + "\" and \""
                    + Harmless.name(titled.get(1)) + "\" both fit \"" + assignment + "\": choose one with --column");
        }
        return table.header().indexOf(titled.get(0));
    }

    private BigDecimal maximumIn(InputRow pointsPossible, int index) {
        BigDecimal maximum = MarkColumn.maximumIn(pointsPossible, index);
        Optional<BigDecimal> stated =
                StatedMaximum.in(table.header().get(index), true).flatMap(StatedMaximum::points);
        if (stated.filter(other -> other.compareTo(maximum) != 0).isPresent()) {
            throw pointsPossible.wrong(index, "is another maximum than the header states: correct one of them");
        }
        return maximum;
    }

    private Optional<BigDecimal> maximumIn(String name) {
        return statedIn(name)
                .map(stated -> stated.points()
                        .orElseThrow(() -> new UsageError(table.source() + ": it is not clear whether the number in \""
                                + Harmless.name(name)
                                + "\" is the column's maximum. State the maximum in square brackets"
                                + " in the header, as in [20] or [100], or name another column with --column")));
    }

    private Optional<StatedMaximum> statedIn(String name) {
        boolean mayBeOfCanvas = has(OF_CANVAS) || has(Column.text("Student")) && has(PersonColumns.ID);
        return StatedMaximum.in(name, mayBeOfCanvas);
    }

    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        return IntStream.range(0, Math.max(marks.index() + 1, table.width()))
                .boxed()
                .toList();
    }
}
