package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The format of a roster that no known platform has written: any table with names, ids or e-mail addresses. */
public record PlainRoster(Table table) implements RosterFormat {

    @Override
    public MarkColumn column(String assignment) {
        String key = NormalizedWords.key(assignment);
        int index = key.isEmpty() ? -1 : table.indexOf(Column.text(assignment));
        if (index < 0) {
            return new MarkColumn(table.width(), assignment, key, Optional.empty());
        }
        return new MarkColumn(
                index, table.header().get(index), key, pointsPossible().map(row -> MarkColumn.maximumIn(row, index)));
    }

    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        return IntStream.range(0, Math.max(marks.index() + 1, table.width()))
                .boxed()
                .toList();
    }
}
