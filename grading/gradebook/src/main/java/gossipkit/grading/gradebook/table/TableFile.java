package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.lang3.StringUtils;

/** Splits a file into one {@link CellGrid} per possible separator or sheet. The file's content decides its format. */
final class TableFile {

    static final String HOW_TO_SAVE = "save it as \"CSV UTF-8\" or as .xlsx";

    private static final int EXAMPLE_CHARS_MAX = 40;
    private static final Pattern NON_ASCII_WORD = Pattern.compile("[A-Za-z]{0,20}\\P{ASCII}[A-Za-z\\P{ASCII}]*");

    /** In order of preference. The comma is late in the list, because it also occurs in names and numbers. */
    private static final List<Character> SEPARATORS = List.of('\t', ';', ',', '|');

    private static final String ZIP_MAGIC = "PK\u0003\u0004";
    private static final String XLS_OR_ENCRYPTED_MAGIC = "\u00d0\u00cf\u0011\u00e0";

    private TableFile() {}

    /** Returns at least one grid. Throws a {@link UsageError} if the file cannot be read, or is no table. */
    static List<CellGrid> grids(Path file, SizeLimit limit, Consumer<String> warnings) {
        String name = Harmless.part(file.toString(), Harmless.CHARS_MAX);
        byte[] bytes = TextFile.bytes(
                file,
                limit.bytes(),
                "is larger than " + limit.megabytes() + " MB, which is the limit: keep only the rows of this cohort");
        String start = new String(bytes, 0, Math.min(bytes.length, ZIP_MAGIC.length()), StandardCharsets.ISO_8859_1);
        if (start.equals(ZIP_MAGIC)) {
            return Workbook.sheets(name, bytes);
        }
        if (start.equals(XLS_OR_ENCRYPTED_MAGIC)) {
            throw new UsageError(name + " is an .xls workbook, or has a password: " + HOW_TO_SAVE + ", without one");
        }
        String text = decode(name, bytes, warnings);
        // Excel may put "sep=;" in the first line. The line is emptied, not removed, to keep the line numbers.
        String table = text.replaceFirst("(?i)\\A\"?sep=.\"?(?=\\R)", "");
        boolean isGuessed = !TextFile.isUnicode(bytes);
        // The first separator is always tried, so that a table of one column gets a grid.
        return SEPARATORS.stream()
                .filter(separator -> separator.equals(SEPARATORS.get(0)) || table.indexOf(separator) >= 0)
                .map(separator -> split(table, new CellGrid(name, Optional.of(separator), isGuessed, limit.rows())))
                .toList();
    }

    /** Excel's plain "CSV" is in the code page of the user's Windows, and the file does not say which. */
    private static String decode(String name, byte[] bytes, Consumer<String> warnings) {
        String text = TextFile.requireText(name, bytes);
        if (text.indexOf('\0') >= 0 || text.startsWith("%PDF")) {
            throw new UsageError(name + " is not a table that the kit can read: " + HOW_TO_SAVE);
        }
        if (TextFile.isUnicode(bytes)) {
            return text;
        }
        Charset codePage = TextFile.guessCodePage(bytes);
        String guessed = TextFile.decode(bytes, codePage);
        String example = NON_ASCII_WORD
                .matcher(guessed)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        warnings.accept(name + " is not UTF-8. It was read as " + StringUtils.capitalize(codePage.name())
                + ", which gives \"" + Harmless.part(example, EXAMPLE_CHARS_MAX)
                + "\". To be sure of all names, save it as \"CSV UTF-8\"");
        return guessed;
    }

    /** Fills the grid, and returns it. */
    private static CellGrid split(String text, CellGrid grid) {
        char separator = grid.separator().orElseThrow();
        CSVFormat format = CSVFormat.DEFAULT
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(true)
                .setIgnoreEmptyLines(false)
                .get();
        long line = 1;
        try (CSVParser parser = CSVParser.parse(upToColumnLimit(text, separator), format)) {
            for (CSVRecord cells : parser) {
                if (!grid.add(line, cells.toList())) {
                    break;
                }
                line = parser.getCurrentLineNumber() + 1;
            }
        } catch (IOException | UncheckedIOException e) {
            grid.stop(new UsageError(grid.place(line) + ": a quote is not closed, or text follows a closing quote."
                    + " Put quotes around the whole cell, and double each quote inside it"));
        }
        return grid;
    }

    /** Ends the text where a line gets too many cells. The parser has no such limit, and holds a whole line at once. */
    private static String upToColumnLimit(String text, char separator) {
        int cells = 1;
        boolean isQuoted = false;
        // A quote after other text of its cell is an ordinary character.
        boolean isPlainCell = false;
        for (int index = 0; index < text.length(); index++) {
            char next = text.charAt(index);
            if (isQuoted || next == '"' && !isPlainCell) {
                isQuoted ^= next == '"';
            } else if (next == separator || next == '\n' || next == '\r') {
                cells = next == separator ? cells + 1 : 1;
                isPlainCell = false;
            } else {
                isPlainCell |= !Character.isWhitespace(next);
            }
            if (cells > Table.COLUMNS_MAX) {
                return text.substring(0, index + 1);
            }
        }
        return text;
    }
}
