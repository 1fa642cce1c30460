package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.UsageError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One candidate for a table's cells: a text file split at one separator, or one sheet of a workbook. */
final class CellGrid {

    private static final int LINES_MAX = Table.ROWS_MAX + TableHeader.TITLE_LINES_MAX;

    private final String source;
    private final Optional<Character> separator;
    private final boolean isEncodingGuessed;
    private final List<Line> lines = new ArrayList<>();
    private Optional<UsageError> readError = Optional.empty();

    /** @param number counted from 1, as an editor or a spreadsheet shows it */
    record Line(long number, List<String> cells) {

        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }
    }

    /** {@code source} names the file and sheet in messages. A sheet has no separator. */
    CellGrid(String source, Optional<Character> separator, boolean isEncodingGuessed) {
        this.source = source;
        this.separator = separator;
        this.isEncodingGuessed = isEncodingGuessed;
    }

    /** Adds a line, unless it is empty. Returns false if a limit is exceeded, and reading should stop. */
    boolean add(long number, List<String> cells) {
        if (cells.size() > Table.COLUMNS_MAX) {
            stop(new UsageError(place(number) + " has more than " + Table.COLUMNS_MAX + " columns: delete the others"));
        } else {
            List<String> trimmed = cells.stream().map(CellGrid::trimmed).toList();
            if (!trimmed.stream().allMatch(String::isEmpty)) {
                lines.add(new Line(number, trimmed));
            }
        }
        if (lines.size() > LINES_MAX) {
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

    UsageError tooLong() {
        return new UsageError(source + " has more than " + Table.ROWS_MAX
                + " rows, which is the limit: keep only the rows of this cohort");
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
