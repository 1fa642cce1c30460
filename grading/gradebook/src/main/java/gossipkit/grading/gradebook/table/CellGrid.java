package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.UsageError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One candidate for a table's cells: a text file split at one separator, or one sheet of a workbook. */
final class CellGrid {

    private final String source;
    private final Optional<Character> separator;
    private final boolean isEncodingGuessed;
    private final int rowsMax;
    private final List<Line> lines = new ArrayList<>();
    private Optional<UsageError> readError = Optional.empty();
    private boolean isTooWide;

    /** @param number counted from 1, as an editor or a spreadsheet shows it */
    record Line(long number, List<String> cells) {

        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }
    }

    /** {@code source} names the file and sheet in messages. A sheet has no separator. */
    CellGrid(String source, Optional<Character> separator, boolean isEncodingGuessed, int rowsMax) {
        this.source = source;
        this.separator = separator;
        this.isEncodingGuessed = isEncodingGuessed;
        this.rowsMax = rowsMax;
    }

    /** Adds a line, unless it is empty. Returns false if a limit is exceeded, and reading should stop. */
    boolean add(long number, List<String> cells) {
        // The start of a line that is too wide is kept, because it may show that this grid is the table.
        List<String> trimmed =
                cells.stream().limit(Table.COLUMNS_MAX).map(CellGrid::trimmed).toList();
        if (!trimmed.stream().allMatch(String::isEmpty)) {
            lines.add(new Line(number, new PackedCells(trimmed)));
        }
        if (cells.size() > Table.COLUMNS_MAX) {
            isTooWide = true;
            stop(new UsageError(place(number) + " has more than " + Table.COLUMNS_MAX + " columns: delete the others"));
        } else if (lines.size() > rowsMax + TableHeader.TITLE_LINES_MAX) {
            stop(tooLong());
        }
        return isComplete();
    }

    private static String trimmed(String cell) {
        int start = 0;
        int end = cell.length();
        while (start < end && isPadding(cell.charAt(start))) {
            start++;
        }
        while (start < end && isPadding(cell.charAt(end - 1))) {
            end--;
        }
        return cell.substring(start, end);
    }

    /** Spaces and invisible characters come along when people paste text. */
    private static boolean isPadding(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || Character.getType(character) == Character.FORMAT;
    }

    boolean isComplete() {
        return readError.isEmpty();
    }

    /** Notes why the rest cannot be read. The error is thrown only if this grid is chosen as the table. */
    void stop(UsageError why) {
        readError = Optional.of(why);
    }

    /** @throws UsageError if reading stopped before the end */
    void requireComplete() {
        if (readError.isPresent()) {
            throw readError.get();
        }
    }

    boolean isTooWide() {
        return isTooWide;
    }

    int rowsMax() {
        return rowsMax;
    }

    UsageError tooLong() {
        return new UsageError(
                source + " has more than " + rowsMax + " rows, which is the limit: keep only the rows of this cohort");
    }

    String source() {
        return source;
    }

    Optional<Character> separator() {
        return separator;
    }

    boolean isEncodingGuessed() {
        return isEncodingGuessed;
    }

    List<Line> lines() {
        return lines;
    }

    String place(long number) {
        return source + (separator.isPresent() ? ", line " : ", row ") + number;
    }
}
