package gossipkit.grading.core.base;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/** A line of a CSV file, by RFC 4180. */
public final class CsvLine {

    private static final int TEXT_CHARS_MAX = 500;
    /** What makes a spreadsheet take a cell for a formula; some take the wide forms for the plain ones. */
    private static final String FORMULA = "=+-@\uff1d\uff0b\uff0d\uff20";

    private static final CSVFormat QUOTED =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();

    private CsvLine() {}

    /** The line with its end; cells are quoted where they must be. */
    public static String of(List<String> cells) {
        return cells.stream().map(CsvLine::quotedIfNeeded).collect(Collectors.joining(",", "", "\r\n"));
    }

    /** As {@link #of(List)}. */
    public static String of(Object... cells) {
        return of(List.of(cells).stream().map(Object::toString).toList());
    }

    /** Text that somebody else has chosen, made a cell that no spreadsheet takes for a formula. */
    public static String text(String chosen) {
        String safe = Harmless.line(chosen, TEXT_CHARS_MAX);
        return isFormula(safe) ? "'" + safe : safe;
    }

    /** Whether a spreadsheet may take that cell for a formula. */
    public static boolean isFormula(String cell) {
        return !cell.isEmpty() && FORMULA.indexOf(cell.charAt(0)) >= 0;
    }

    /** Several such texts in one cell. */
    public static String texts(List<String> chosen) {
        return chosen.stream().map(CsvLine::text).collect(Collectors.joining("; "));
    }

    /** A semicolon is quoted too: spreadsheets of many countries split there, and might find a formula after it. */
    private static String quotedIfNeeded(String cell) {
        boolean plain = cell.chars().noneMatch(c -> c == '"' || c == ',' || c == '\r' || c == '\n' || c == ';');
        return plain ? cell : QUOTED.format(cell);
    }
}
