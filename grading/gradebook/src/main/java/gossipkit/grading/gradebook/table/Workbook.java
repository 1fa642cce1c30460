package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Reads the visible sheets of an .xlsx file. */
final class Workbook {

    private static final int UNPACKED_BYTES_MAX = 50_000_000;
    private static final int CELLS_MAX = 5_000_000;
    private static final int EXCEL_COLUMNS = 16_384;
    private static final int SHEET_NAME_CHARS_MAX = 40;
    private static final int EXPONENT_MAX = 100;

    /** Spreadsheets show 15 digits, and store 0.1 as 0.10000000000000001. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** Such a cell is refused, because the library would allocate all cells to its left. */
    private static final Pattern CELL_BEYOND_ZZZ = Pattern.compile("<(\\w+:)?c\\s[^<>]*\\br\\s*=\\s*[\"'][^\"'\\d]{4}");

    private static final Pattern ROW_OR_CELL = Pattern.compile("<(?:\\w++:)?(row|c)[\\s/>]");

    /** Parts of a number format that are printed as they are, or only set a colour. */
    private static final Pattern FORMAT_LITERALS = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|[\\\\_*].");

    private static final Pattern DATE_FORMAT = Pattern.compile("[dmyhsDMYHS]");

    private final String file;
    private int cellsRead;
    private long charsRead;

    private Workbook(String file) {
        this.file = file;
    }

    /** The non-empty sheets, or else one empty grid. Throws a {@link UsageError} for a damaged or too large file. */
    static List<CellGrid> sheets(String file, byte[] bytes) {
        try {
            Workbook workbook = new Workbook(file);
            workbook.requireSmall(bytes);
            return workbook.read(bytes);
        } catch (UsageError e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The library reports a damaged file with whatever exception it runs into.
            throw new UsageError(file + " is a damaged workbook, or one of another kind such as .ods: open it and "
                    + TableFile.HOW_TO_SAVE);
        }
    }

    /** Unpacks everything once, because the sizes that a zip declares may be wrong. */
    private void requireSmall(byte[] bytes) throws IOException {
        int left = UNPACKED_BYTES_MAX;
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                try (InputStream in = zip.getInputStream(entry)) {
                    byte[] part = in.readNBytes(left + 1);
                    left -= part.length;
                    if (left < 0) {
                        throw tooLarge("50 MB when unpacked");
                    }
                    String xml = new String(part, StandardCharsets.ISO_8859_1);
                    if (CELL_BEYOND_ZZZ.matcher(xml).find() || hasOverfullRow(xml)) {
                        throw tooLarge(Table.COLUMNS_MAX + " columns");
                    }
                }
            }
        }
    }

    /** The library holds all cells of a row at once. A cell need not have an address. */
    private static boolean hasOverfullRow(String xml) {
        Matcher tags = ROW_OR_CELL.matcher(xml);
        int cells = 0;
        while (cells <= EXCEL_COLUMNS && tags.find()) {
            cells = tags.group(1).equals("row") ? 0 : cells + 1;
        }
        return cells > EXCEL_COLUMNS;
    }

    private List<CellGrid> read(byte[] bytes) throws IOException {
        List<CellGrid> grids = new ArrayList<>();
        // The two options: read cell formats, and turn a cell that cannot be parsed into an error cell.
        try (ReadableWorkbook book =
                new ReadableWorkbook(new ByteArrayInputStream(bytes), new ReadingOptions(true, true))) {
            for (Sheet sheet : book.getSheets().toList()) {
                if (sheet.getVisibility() == SheetVisibility.VISIBLE) {
                    grids.add(read(sheet));
                }
            }
        }
        if (grids.isEmpty()) {
            throw new IOException("a workbook has at least one visible sheet");
        }
        List<CellGrid> filled =
                grids.stream().filter(grid -> !grid.lines().isEmpty()).toList();
        return filled.isEmpty() ? grids.subList(0, 1) : filled;
    }

    private CellGrid read(Sheet sheet) throws IOException {
        String name = Harmless.part(sheet.getName(), SHEET_NAME_CHARS_MAX);
        CellGrid grid = new CellGrid(file + ", sheet \"" + name + "\"", Optional.empty(), false, Table.ROWS_MAX);
        try (Stream<org.dhatim.fastexcel.reader.Row> rows = sheet.openStream()) {
            Iterator<org.dhatim.fastexcel.reader.Row> each = rows.iterator();
            boolean more = true;
            while (more && each.hasNext()) {
                org.dhatim.fastexcel.reader.Row row = each.next();
                more = grid.add(row.getRowNum(), texts(row.stream()));
            }
        }
        return grid;
    }

    private List<String> texts(Stream<Cell> cells) {
        List<String> texts = cells.map(Workbook::text).toList();
        cellsRead += texts.size();
        if (cellsRead > CELLS_MAX) {
            throw tooLarge(CELLS_MAX + " cells");
        }
        // A workbook stores a repeated text only once.
        charsRead += texts.stream().mapToLong(String::length).sum();
        if (charsRead > UNPACKED_BYTES_MAX) {
            throw tooLarge("50 MB when unpacked");
        }
        // A row that was coloured as a whole may have empty cells up to the last column.
        return texts.subList(0, Table.widthOf(texts));
    }

    private static String text(Cell cell) {
        if (cell == null) {
            return "";
        }
        if (cell.getValue() instanceof BigDecimal number && Math.abs(number.scale()) < EXPONENT_MAX) {
            return displayedText(number, cell);
        }
        if (cell.getValue() instanceof Boolean truth) {
            return truth.toString();
        }
        // A formula that was never calculated must not look like an empty cell.
        return cell.getValue() == null && cell.getFormula() != null && !"".equals(cell.getRawValue())
                ? "=" + cell.getFormula()
                : Objects.toString(cell.getRawValue(), "");
    }

    /** Dates and percentages are stored as numbers. They must not be taken for days or points. */
    private static String displayedText(BigDecimal number, Cell cell) {
        String format = FORMAT_LITERALS
                .matcher(Objects.toString(cell.getDataFormatString(), ""))
                .replaceAll("");
        if (format.contains("%")) {
            return plain(number.movePointRight(2)) + "%";
        }
        return DATE_FORMAT.matcher(format).find() ? date(number, cell) : plain(number);
    }

    private static String date(BigDecimal number, Cell cell) {
        return cell.getType() == CellType.NUMBER
                ? cell.asDate().toString().replace("T00:00", "")
                : plain(number) + " as a date";
    }

    private static String plain(BigDecimal number) {
        return number.round(SHOWN_DIGITS).stripTrailingZeros().toPlainString();
    }

    private UsageError tooLarge(String limit) {
        return new UsageError(
                file + " has more than " + limit + ", which is the limit: save only the table, as \"CSV UTF-8\"");
    }
}
