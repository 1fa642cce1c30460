package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import java.math.BigDecimal;
import java.util.List;

/**
 * One row of a {@link Table}, with the context that an error message about one of its cells needs.
 *
 * @param place the file and the line, for messages
 * @param header the names of the columns, for messages
 * @param advice is added to each error about this row
 */
public record InputRow(String place, List<String> header, List<String> cells, String advice) {

    private static final int CELL_CHARS_MAX = 80;

    /** The cell in that column, counted from 0; empty where the row or the table has none. */
    public String cell(int column) {
        return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }

    /** @throws UsageError if the cell is not a number */
    public BigDecimal number(int column) {
        return CellNumbers.parse(cell(column)).orElseThrow(() -> wrong(column, "is not a number such as 2 or -7.5"));
    }

    /** An error about a cell. {@code cause} continues a sentence that begins with the cell's content. */
    public UsageError wrong(int column, String cause) {
        return new UsageError(place + ", column " + labelOf(column) + ": "
                + (cell(column).isEmpty() ? "the empty cell" : quoted(cell(column))) + " " + cause + advice);
    }

    /** What messages call that column: its header in quotes, or else its number. */
    public String labelOf(int column) {
        boolean named = column < header.size() && !header.get(column).isEmpty();
        return named ? quoted(header.get(column)) : Integer.toString(column + 1);
    }

    private static String quoted(String text) {
        return "\"" + Harmless.part(text, CELL_CHARS_MAX) + "\"";
    }
}
