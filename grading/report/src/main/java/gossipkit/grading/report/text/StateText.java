package gossipkit.grading.report.text;

import gossipkit.grading.core.result.StateTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Formats a member's actual and expected state, under a failure in a text report. {@code !} marks differences. */
final class StateText {

    private static final String LABEL = "state";
    private static final String COLUMN_GAP = "   ";

    private StateText() {}

    /** A table; or a sentence for each entry, if the table is too wide for so many columns. */
    static List<String> lines(StateTable table, int columns) {
        List<String> rows = aligned(table);
        boolean fits = rows.stream().allMatch(row -> row.length() <= Labelled.room(columns));
        List<String> lines = new ArrayList<>(fits ? rows : sentences(table));
        if (!table.more().isEmpty()) {
            lines.add("  " + table.more());
        }
        return Labelled.lines(LABEL, String.join("\n", lines), columns);
    }

    private static List<String> aligned(StateTable table) {
        List<List<String>> cells = new ArrayList<>();
        cells.add(row("", table.headings(), ""));
        table.entries().forEach(entry -> cells.add(row(markedName(entry), entry.cells(), entry.note())));
        return cells.stream().map(row -> padded(row, cells)).toList();
    }

    private static List<String> row(String name, List<String> cells, String note) {
        return Stream.of(List.of(name), cells, List.of(note))
                .flatMap(List::stream)
                .toList();
    }

    private static String padded(List<String> row, List<List<String>> all) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < row.size(); column++) {
            int index = column;
            int width = all.stream()
                    .mapToInt(cells -> cells.get(index).length())
                    .max()
                    .orElse(0);
            if (width > 0) {
                line.append(String.format("%-" + width + "s", row.get(column))).append(COLUMN_GAP);
            }
        }
        return line.toString().stripTrailing();
    }

    /** The first cell of an entry is what the member holds, and the second is what it should hold. */
    private static List<String> sentences(StateTable table) {
        List<String> lines = new ArrayList<>(table.headings().subList(0, 1));
        for (StateTable.Entry entry : table.entries()) {
            String held = entry.cells().get(0);
            String note = entry.note().isEmpty() || held.isEmpty() ? entry.note() : " (" + entry.note() + ")";
            lines.add(markedName(entry) + ": " + held + note);
            if (entry.differs()) {
                lines.add("    should hold: " + entry.cells().get(1));
            }
        }
        return lines;
    }

    private static String markedName(StateTable.Entry entry) {
        return (entry.differs() ? "! " : "  ") + entry.name();
    }
}
