package gossipkit.grading.gradebook.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TableTest {

    private static final Column NAME = Column.text("name", "Student");
    private static final Column POINTS = Column.number("points", "Adjustment");
    private static final Column REASON = Column.sentence("reason");
    private static final TableLayout LAYOUT = TableLayout.of(List.of(NAME), POINTS, REASON);
    private static final List<String> HEADER = List.of("name", "points", "reason");

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,points,reason\nEmmy,-2.5,late; twice\n",
                "Emmy,-2.5,late; twice",
                "Emmy;-2,5;late; twice",
                "Emmy\t\u22122,50000\tlate; twice",
                "Emmy|-25e-1|late; twice",
                "sep=;\r\nEmmy;'-2,5;\"late; twice\"\r\n",
                "\ufeffWinter term,,\n,,\n# made on Monday\nSTUDENT , Adjustment,Reason:\n\nEmmy\u00a0,-2.5,late; twice\n,,\n",
                ";;;;\n;Reason;Room;Points;Name\n;\"late; twice\";7;-2,5;Emmy\r;Reason;Room;Points;Name\n",
                ",,Emmy,-2.5,late; twice,,"
            })
    void eachWayToSaveATableGivesTheSameRows(String text) throws IOException {
        assertThat(rows(text.getBytes(StandardCharsets.UTF_8))).containsExactly("Emmy/-2.5/late; twice");
        assertThat(warnings).isEmpty();
    }

    @Test
    void commasInTheLastTextNeedNoQuotes() throws IOException {
        assertThat(rows("Emmy,3,found a typo, and 1,000 more".getBytes(StandardCharsets.UTF_8)))
                .containsExactly("Emmy/3/found a typo, and 1,000 more");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "Emmy,1,ok~Kurt,-2,5,late|line 2, column \"points\": \"-2\" is followed by one cell too many",
                "name,points,reason~~Emmy,\"a~b\",c|line 3, column \"points\": \"a?b\" is not a number",
                "name,points,reason~Emmy,,c|line 2, column \"points\": the empty cell is not a number",
                "name,reason,points~Emmy,a,1,b|line 2, column 4: \"b\" is one cell too many",
                "Title~name,penalty,reason~Emmy,1,a|line 2: there is no column \"points\" in \"name, penalty, reason\"",
                "name,points,Points,reason|columns 2 and 3 both mean \"points\"",
                "who,how much,why|If this line is a title or a header: the header must be name, points, reason",
                "name,points,reason~Emmy,1,a~Kurt,2,\"b~Ada,3,c|line 3: a quote is not closed",
                "Emmy,1e99,a|is not a number",
                "%PDF-1.7|is not a table"
            })
    void whatCannotBeUnderstoodNamesPlaceAndCause(String text, String message) {
        assertRefused(text.replace('~', '\n').getBytes(StandardCharsets.UTF_8), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0,333333333333|0.333333333333",
                "20.000|20",
                ".5|0.5",
                "+ 5|5",
                "\uff0d\uff15|-5",
                "1,250.50|1250.5",
                "1.250,5|1250.5"
            })
    void aNumberMayHaveAnyDecimals(String cell, String value) {
        assertThat(CellNumbers.parse(cell).orElseThrow()).isEqualByComparingTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "Windows-1252,Françoise Müller-Søndergaard",
        "Windows-1252,Jörg Größe",
        "Windows-1252,João Conceição",
        "Windows-1251,Софья Ковалевская"
    })
    void aCodePageIsRecognisedAndNamed(String codePage, String name) throws IOException {
        assertThat(rows((name + ";1;a").getBytes(Charset.forName(codePage)))).containsExactly(name + "/1/a");
        assertThat(warnings).singleElement().asString().contains("is not UTF-8", codePage, "CSV UTF-8");
    }

    @Test
    void theWarningShowsAWrongGuess() throws IOException {
        assertThat(rows("Małgorzata;1;a".getBytes(Charset.forName("Windows-1250"))))
                .containsExactly("Ma³gorzata/1/a");
        assertThat(warnings).singleElement().asString().contains("read as Windows-1252, which gives \"Ma³gorzata\"");
    }

    @Test
    void utf16WithoutAMarkIsRefusedWithItsCause() {
        assertThatThrownBy(() -> rows("Paul;1;a".getBytes(Charset.forName("UTF-16LE"))))
                .hasMessageContaining("UTF-16 without a byte order mark");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void unicodeNeedsNoWarning(String encoding) throws IOException {
        assertThat(rows("Paul Erdős\t1\ta".getBytes(Charset.forName(encoding)))).containsExactly("Paul Erdős/1/a");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n,,\n", "name,points,reason\n"})
    void aTableWithoutRowsIsWorthAWarning(String text) throws IOException {
        assertThat(rows(text.getBytes(StandardCharsets.UTF_8))).isEmpty();
        assertThat(warnings).singleElement().asString().contains("has no rows");
    }

    @Test
    void theLimitOfRowsIsExact() throws IOException {
        String full = "name,points,reason\n" + "Emmy,1,a\n".repeat(Table.ROWS_MAX);

        assertThat(read(full.getBytes(StandardCharsets.UTF_8)).rows()).hasSize(Table.ROWS_MAX);
        assertRefused((full + "Kurt,1,a").getBytes(StandardCharsets.UTF_8), "has more than 20000 rows");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,points,reason,#",
                "#,name,points,reason",
                "name,#,points,reason",
                "Title~name,points,reason~Emmy,1,a,#",
                "Emmy,1,a,#",
                "Emmy,1,5\" disk,#"
            })
    void tooManyColumnsAreRefusedForTheirNumber(String lines) {
        String text = lines.replace('~', '\n').replace("#", "x,".repeat(2_100) + "x") + "\n";
        TableLayout withHeader = TableLayout.of(List.of(NAME));

        for (String separator : List.of(",", ";", "\t", "|")) {
            assertRefused(text.replace(",", separator).getBytes(StandardCharsets.UTF_8), "more than 2000 columns");
            assertThatThrownBy(() -> Table.read(folder.resolve("table"), withHeader, warnings::add))
                    .hasMessageContaining("more than 2000 columns");
        }
    }

    @Test
    void theLimitOfColumnsIsExact() throws IOException {
        String full = "name,points,reason" + ",x".repeat(Table.COLUMNS_MAX - 3);

        assertThat(read(full.getBytes(StandardCharsets.UTF_8)).width()).isEqualTo(Table.COLUMNS_MAX);
        assertRefused((full + ",x").getBytes(StandardCharsets.UTF_8), "line 1 has more than 2000 columns");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "name,points,reason\n"})
    void separatorsInsideACellAreNoColumns(String header) throws IOException {
        String commas = "a,".repeat(3_000);
        String semicolons = "a;".repeat(3_000);
        String text = header + "Emmy,1, \"\"\"\n" + commas + "\"\nKurt,2," + semicolons;

        assertThat(rows(text.getBytes(StandardCharsets.UTF_8)))
                .containsExactly("Emmy/1/\"\n" + commas, "Kurt/2/" + semicolons);
    }

    @Test
    void aTableOfResultsMayExceedTheLimitsOfInputs() throws IOException {
        String row = "Emmy," + "a".repeat(1_000) + "\n";
        Path file = Files.writeString(folder.resolve("table"), "name,remark\n" + row.repeat(Table.ROWS_MAX + 1));

        assertThat(Table.cellsOf(file, "name", "remark")).hasSize(Table.ROWS_MAX + 1);
    }

    @Test
    void aSheetWithTooManyColumnsIsNotPassedOverForAnother() {
        String wide = Workbooks.xml(List.of(HEADER)).replace("</row>", "<c r=\"CCC1\"><v>1</v></c></row>");

        assertRefused(Workbooks.ofSheets(Workbooks.xml(List.of(List.of("Notes"))), wide), "more than 2000 columns");
    }

    @Test
    void aWorkbookIsReadFromTheSheetThatHasTheTable() throws IOException {
        String notes = Workbooks.xml(List.of(List.of("Notes"), List.of("name", "room")));
        String table = Workbooks.xml(
                List.of(List.of("Title"), List.of(), HEADER, List.of("Emmy", "0.10000000000000001", "a", "aside")));

        assertThat(rows(Workbooks.ofSheets(notes, "", table))).containsExactly("Emmy/0.1/a");
        assertRefused(Workbooks.ofSheets(table, table), "several sheets could be the table");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                Workbooks.PERCENT + "><v>-0.1</v>|\"-10%\"",
                Workbooks.DATE + "><v>46023</v>|\"2026-01-01\"",
                "><f>1+1</f>|\"=1+1\"",
                "t=\"e\"><f>1/0</f><v>#DIV/0!</v>|\"#DIV/0!\""
            })
    void whatOnlyAWorkbookStoresAsANumberIsNone(String cell, String shown) {
        String rows = Workbooks.xml(List.of(HEADER)) + "<row r=\"2\"><c r=\"B2\" " + cell + "</c></row>";

        assertRefused(
                Workbooks.ofSheets(rows), "sheet \"S1\", row 2, column \"points\": " + shown + " is not a number");
    }

    @Test
    void aWorkbookThatWouldFillTheMemoryIsRefused() {
        assertRefused(Workbooks.ofSheets(" ".repeat(50_000_001)), "50 MB when unpacked");
        assertRefused(Workbooks.ofSheets("<row r=\"1\"><c r=\"ZZZZZZ1\"><v>1</v></c></row>"), "2000 columns");
        assertRefused(Workbooks.ofSheets("<row><c r=\"XFD1\"/></row>".repeat(400)), "5000000 cells");
        assertRefused(Workbooks.ofSheets("<row>" + "<c/>".repeat(20_000) + "</row>"), "2000 columns");
        String longNumbers = "<row>" + "<c><v>1e99</v></c>".repeat(1_000) + "</row>";
        assertRefused(Workbooks.ofSheets(longNumbers.repeat(501)), "50 MB when unpacked");
    }

    @Test
    void anotherKindOfWorkbookIsNamed() {
        assertRefused(Workbooks.zip(Map.of("content.xml", "<office/>")), "save it as \"CSV UTF-8\" or as .xlsx");
        assertRefused(Workbooks.ofSheets("<row><c"), "is a damaged workbook");
        assertRefused(new byte[] {(byte) 0xd0, (byte) 0xcf, 0x11, (byte) 0xe0}, "is an .xls workbook");
    }

    private void assertRefused(byte[] file, String message) {
        assertThatThrownBy(() -> rows(file)).isInstanceOf(UsageError.class).hasMessageContainingAll("table", message);
    }

    private List<String> rows(byte[] file) throws IOException {
        Table table = read(file);
        return table.rows().stream()
                .map(row -> row.cell(table.indexOf(NAME)) + "/"
                        + row.number(table.indexOf(POINTS)).stripTrailingZeros().toPlainString() + "/"
                        + row.cell(table.indexOf(REASON)))
                .toList();
    }

    private Table read(byte[] file) throws IOException {
        return Table.read(Files.write(folder.resolve("table"), file), LAYOUT, warnings::add);
    }
}
