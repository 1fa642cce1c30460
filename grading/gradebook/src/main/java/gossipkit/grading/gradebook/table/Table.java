package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.UsageError;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table, such as a roster, read from a CSV file or an Excel workbook, without its title and its empty rows. */
public final class Table {

    /** More rows than any cohort has learners. */
    public static final int ROWS_MAX = 20_000;

    static final int COLUMNS_MAX = 2_000;

    private static final Pattern WHOLE_NUMBER = Pattern.compile("[-+\u2212]?\\d+");
    private static final Pattern DIGITS = Pattern.compile("\\d+");

    private final TableHeader header;
    private final TableLayout layout;
    private final List<String> keys;
    private final Map<String, List<Integer>> indexesByKey;
    private final List<Integer> numberColumns;
    private final List<Integer> sentenceColumns;
    private final List<InputRow> rows;

    private Table(TableHeader header, TableLayout layout) {
        this.header = header;
        this.layout = layout;
        this.keys = header.keys();
        this.indexesByKey = IntStream.range(0, keys.size()).boxed().collect(Collectors.groupingBy(keys::get));
        this.numberColumns = valueColumns(Column.Kind.NUMBER);
        this.sentenceColumns = valueColumns(Column.Kind.SENTENCE);
        this.rows = header.grid().lines().stream()
                .skip(header.index() + 1L)
                // Files that were joined repeat their header.
                .filter(line -> !line.cells().equals(header.names()))
                .map(this::checkedRow)
                .toList();
        if (rows.size() > header.grid().rowsMax()) {
            throw header.grid().tooLong();
        }
    }

    /** Warns of a guessed encoding or no rows. Throws a {@link UsageError} for a bad file, size or layout. */
    public static Table read(Path file, TableLayout layout, Consumer<String> warnings) {
        TableHeader header = TableHeader.find(TableFile.grids(file, SizeLimit.OF_INPUT, warnings), layout);
        if (!layout.values().isEmpty()) {
            header.requireNoOther(layout);
        }
        Table table = new Table(header, layout);
        if (table.rows.isEmpty() && !layout.values().isEmpty()) {
            warnings.accept(table.source() + " has no rows");
        }
        return table;
    }

    /** Reads a table that the kit itself has written, and returns each row's cells in the named columns. */
    public static List<List<String>> cellsOf(Path file, String... names) {
        List<Column> columns = Stream.of(names).map(Column::text).toList();
        Column[] values = columns.subList(1, columns.size()).toArray(Column[]::new);
        TableLayout layout = TableLayout.of(List.of(columns.get(0)), values);
        List<CellGrid> grids = TableFile.grids(file, SizeLimit.OF_RESULTS, warning -> {});
        Table table = new Table(TableHeader.find(grids, layout), layout);
        List<Integer> indexes = columns.stream().map(table::indexOf).toList();
        return table.rows.stream()
                .map(row -> indexes.stream().map(row::cell).toList())
                .toList();
    }

    /** The file, and the sheet if there is one, for messages. */
    public String source() {
        return header.grid().source();
    }

    public boolean isEncodingGuessed() {
        return header.grid().isEncodingGuessed();
    }

    /** Whether the column has letters that depend on a guess of the file's code page. */
    public boolean hasGuessedLetters(int column) {
        return isEncodingGuessed()
                && rows.stream()
                        .anyMatch(row -> !StandardCharsets.US_ASCII.newEncoder().canEncode(row.cell(column)));
    }

    public List<String> header() {
        return header.names();
    }

    public List<InputRow> rows() {
        return rows;
    }

    /** The rows below the header, preceded by any data lines above it. Sorting a file can move its header down. */
    public List<InputRow> rows(Predicate<InputRow> isData) {
        Stream<InputRow> above = header.grid().lines().stream()
                .limit(Math.max(0, header.index()))
                .filter(line -> isData.test(rowOf(line, line.cells())))
                .map(this::checkedRow);
        return Stream.concat(above, rows.stream()).toList();
    }

    /** The lines above the header. */
    public List<InputRow> titles() {
        return header.grid().lines().stream()
                .limit(Math.max(0, header.index()))
                .map(line -> rowOf(line, line.cells()))
                .toList();
    }

    /** The filled columns that the layout does not read: unknown ones, nameless ones, and the second of two synonyms. */
    public List<Integer> ignoredColumns() {
        List<Integer> read = Stream.concat(
                        layout.subjects().stream().flatMap(column -> indexesOf(column).stream()),
                        Stream.concat(layout.values().stream(), layout.alternatives().stream())
                                .flatMap(column -> indexesOf(column).stream().limit(1)))
                .toList();
        return IntStream.range(0, width())
                .filter(column -> !read.contains(column))
                .filter(column ->
                        rows.stream().anyMatch(row -> !row.cell(column).isEmpty()))
                .boxed()
                .toList();
    }

    /** Warns of each of the {@link #ignoredColumns}, and returns this table. */
    public Table reportIgnored(Consumer<String> warnings) {
        for (int column : ignoredColumns()) {
            warnings.accept(source() + ": the column " + rows.get(0).labelOf(column) + " is ignored");
        }
        return this;
    }

    /** The indexes, from 0, of all headers that name the column, with the preferred name first. */
    public List<Integer> indexesOf(Column column) {
        return column.keys().stream()
                .flatMap(key -> indexesByKey.getOrDefault(key, List.of()).stream())
                .toList();
    }

    /**
     * The index of the column; -1 if the table does not have it.
     *
     * @throws UsageError if two columns have the same name
     */
    public int indexOf(Column column) {
        List<Integer> found = indexesOf(column);
        if (found.size() > 1 && keys.get(found.get(0)).equals(keys.get(found.get(1)))) {
            throw new UsageError(header.place() + ": columns " + (found.get(0) + 1) + " and " + (found.get(1) + 1)
                    + " both mean \"" + column.name() + "\": rename one of them");
        }
        return found.isEmpty() ? -1 : found.get(0);
    }

    /** The number of columns, up to the last one that is not empty. */
    public int width() {
        return rows.stream().mapToInt(row -> widthOf(row.cells())).reduce(widthOf(header()), Math::max);
    }

    /** The number of cells, up to the last one that is not empty. */
    static int widthOf(List<String> cells) {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isEmpty()) {
            width--;
        }
        return width;
    }

    private List<Integer> valueColumns(Column.Kind kind) {
        return Stream.concat(layout.values().stream(), layout.alternatives().stream())
                .filter(column -> column.kind() == kind)
                .map(this::indexOf)
                .filter(index -> index >= 0)
                .toList();
    }

    /** Rejects a line with too many cells, unless they are the pieces of free text in the last column. */
    private InputRow checkedRow(CellGrid.Line line) {
        InputRow row = rowOf(line, line.cells());
        if (header.grid().separator().isEmpty()) {
            return row;
        }
        char separator = header.grid().separator().get();
        if (separator == ',') {
            numberColumns.forEach(column -> requireNoDecimalComma(row, column));
        }
        int width = header().size();
        List<String> surplus = line
                .cells()
                .subList(Math.min(width, line.cells().size()), line.cells().size())
                .stream()
                .filter(cell -> !cell.isEmpty())
                .toList();
        if (surplus.isEmpty()) {
            return row;
        }
        if (!sentenceColumns.contains(width - 1)) {
            throw row.wrong(
                    width + line.cells().subList(width, line.cells().size()).indexOf(surplus.get(0)),
                    "is one cell too many: put quotes around text that contains the separator");
        }
        List<String> cells = new ArrayList<>(line.cells().subList(0, width));
        cells.set(width - 1, rejoined(row.cell(width - 1), surplus, separator));
        return rowOf(line, cells);
    }

    private InputRow rowOf(CellGrid.Line line, List<String> cells) {
        boolean mayBeHeader =
                header.index() < 0 && line == header.grid().lines().get(0);
        String advice = mayBeHeader ? ". If this line is a title or a header: " + layout.advice() : "";
        return new InputRow(header.grid().place(line.number()), header(), cells, advice);
    }

    /** Between commas, 2,5 falls into two cells, and would be read as 2. */
    private void requireNoDecimalComma(InputRow row, int column) {
        int next = column + 1;
        boolean nextIsUnexpected = row.cells().size() > keys.size()
                || sentenceColumns.contains(next)
                || next < keys.size() && keys.get(next).isEmpty();
        if (nextIsUnexpected
                && WHOLE_NUMBER.matcher(row.cell(column)).matches()
                && DIGITS.matcher(row.cell(next)).matches()) {
            throw row.wrong(column, "is followed by one cell too many: write decimals with a point, as in 1.5");
        }
    }

    private static String rejoined(String first, List<String> rest, char separator) {
        StringBuilder text = new StringBuilder(first);
        for (String part : rest) {
            if (!text.isEmpty()) {
                boolean inNumber =
                        Character.isDigit(text.charAt(text.length() - 1)) && Character.isDigit(part.charAt(0));
                text.append(separator).append(inNumber ? "" : " ");
            }
            text.append(part);
        }
        return text.toString();
    }
}
