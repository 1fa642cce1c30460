package gossipkit.grading.gradebook.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes small .xlsx files for tests. */
public final class Workbooks {

    /** The attribute of a cell that shows a percentage. */
    static final String PERCENT = "s=\"1\"";

    /** The attribute of a cell that shows a date. */
    static final String DATE = "s=\"2\"";

    private static final String OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

    private Workbooks() {}

    /** One sheet. What looks like a number becomes one, and loses its leading zeros. */
    public static byte[] of(List<List<String>> rows) {
        return ofSheets(xml(rows));
    }

    static String xml(List<List<String>> rows) {
        StringBuilder xml = new StringBuilder();
        for (int row = 0; row < rows.size(); row++) {
            xml.append("<row r=\"").append(row + 1).append("\">");
            for (int column = 0; column < rows.get(row).size(); column++) {
                xml.append(cell(
                        "" + (char) ('A' + column) + (row + 1), rows.get(row).get(column)));
            }
            xml.append("</row>");
        }
        return xml.toString();
    }

    private static String cell(String place, String text) {
        if (text.matches("-?\\d+(\\.\\d+)?")) {
            return "<c r=\"" + place + "\"><v>" + text + "</v></c>";
        }
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        return text.isEmpty() ? "" : "<c r=\"" + place + "\" t=\"inlineStr\"><is><t>" + escaped + "</t></is></c>";
    }

    /** Each argument is the rows of a sheet, in XML. The sheets are called S1, S2, and so on. */
    static byte[] ofSheets(String... sheets) {
        Map<String, String> parts = new LinkedHashMap<>();
        StringBuilder names = new StringBuilder();
        StringBuilder targets = new StringBuilder();
        for (int number = 1; number <= sheets.length; number++) {
            names.append("<sheet name=\"S#\" sheetId=\"#\" r:id=\"r#\"/>".replace("#", "" + number));
            targets.append(
                    ("<Relationship Id=\"r#\" Type=\"" + OFFICE + "/worksheet\" Target=\"worksheets/sheet#.xml\"/>")
                            .replace("#", "" + number));
            parts.put(
                    "xl/worksheets/sheet" + number + ".xml",
                    "<worksheet><sheetData>" + sheets[number - 1] + "</sheetData></worksheet>");
        }
        parts.put(
                "[Content_Types].xml",
                "<Types><Override PartName=\"/xl/workbook.xml\" ContentType=\"" + TYPE + "sheet.main+xml\"/>"
                        + "<Override PartName=\"/xl/styles.xml\" ContentType=\"" + TYPE + "styles+xml\"/></Types>");
        parts.put("xl/workbook.xml", "<workbook xmlns:r=\"" + OFFICE + "\"><sheets>" + names + "</sheets></workbook>");
        parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + targets + "</Relationships>");
        parts.put(
                "xl/styles.xml",
                "<styleSheet><cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"9\"/><xf numFmtId=\"14\"/></cellXfs></styleSheet>");
        return zip(parts);
    }

    static byte[] zip(Map<String, String> parts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
