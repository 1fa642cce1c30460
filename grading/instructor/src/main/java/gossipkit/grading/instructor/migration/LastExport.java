package gossipkit.grading.instructor.migration;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.ExportRecord.Export;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.platform.SummaryRow;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Recovers the last export from gradebook.csv. A mark there that differs from final.csv is the instructor's. */
final class LastExport {

    private LastExport() {}

    /**
     * All exports to each cell whose last export the record lacks. Throws a {@code UsageError} if a table is damaged.
     *
     * @param assignment the name of the column for the marks
     */
    static List<Export> addedTo(ExportRecord record, Path out, String assignment, String kind) {
        Roster roster = Roster.of(Table.read(out.resolve(MarkExport.IMPORT), Roster.LAYOUT, warning -> {}));
        RosterFormat format = roster.format().orElseThrow();
        List<String> header = format.table().header();
        MarkColumn column = format.column(format.has(Column.text(assignment)) ? assignment : header.getLast());
        // Up to 1.9.0, a row such as "Total" had a line in final.csv.
        List<List<String>> lines =
                Table.cellsOf(out.resolve(MarkExport.MARKS), "learner", "final", "passed", "remark").stream()
                        .filter(line -> !SummaryRow.isLabel(line.get(0))
                                || !roster.withExactly(line.get(0)).isEmpty())
                        .toList();
        List<Export> exports = new ArrayList<>();
        for (int index = 0; index < Math.min(lines.size(), roster.learners().size()); index++) {
            Learner learner = roster.learners().get(index);
            List<String> line = lines.get(index);
            // In final.csv, notices for the instructor follow the exported comment.
            String remark = line.get(3).split("; check: ", 2)[0];
            List<Export> recorded = record.to(column, learner);
            CellNumbers.parse(line.get(1))
                    .filter(points -> !remark.contains("; not written: "))
                    .map(points -> column.cell(Points.of(points), Boolean.parseBoolean(line.get(2))))
                    .filter(cell -> column.shows(format.rowOf(learner).cell(column.index()), cell))
                    .map(cell -> new Export(column.key(), learner.key(), kind, cell, remark, true))
                    .filter(export -> isNew(export, recorded))
                    .ifPresent(export -> {
                        exports.addAll(recorded);
                        exports.add(export);
                    });
        }
        return exports;
    }

    /** A recorded export without a mark says that the cell is the instructor's, and so it stays. */
    private static boolean isNew(Export export, List<Export> recorded) {
        if (recorded.isEmpty()) {
            return true;
        }
        Export last = recorded.getLast();
        return !last.mark().isEmpty()
                && !(last.mark().equals(export.mark()) && last.remark().equals(export.remark()));
    }
}
