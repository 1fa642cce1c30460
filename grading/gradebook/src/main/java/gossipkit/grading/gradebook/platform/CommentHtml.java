package gossipkit.grading.gradebook.platform;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts feedback comments between Moodle's two forms. Moodle imports a comment as HTML, but exports it as plain
 * text, with three spaces after each paragraph (Moodle 5 keeps only the space that stood between paragraphs). Without
 * conversion, a re-imported comment loses its paragraphs and whatever looks like a tag.
 */
public final class CommentHtml {

    private static final Pattern PARAGRAPHS = Pattern.compile("(?s)<p[ >].*</p>");
    private static final Pattern BETWEEN_PARAGRAPHS = Pattern.compile("\\s{3,}|[\\r\\n]+");
    private static final Pattern TAG = Pattern.compile("</?\\p{Alpha}[^>]*>");
    private static final Pattern CHARACTER_REFERENCE = Pattern.compile("&(lt|amp|#\\d+);");

    private CommentHtml() {}

    /** The HTML for a cell of the worksheet. The cell may be HTML already, if the kit wrote the roster. */
    static String ofCell(String cell) {
        if (PARAGRAPHS.matcher(cell).matches()) {
            return cell;
        }
        boolean isEscaped = CHARACTER_REFERENCE.matcher(cell).find() && !cell.contains("<");
        List<String> paragraphs = BETWEEN_PARAGRAPHS
                .splitAsStream(isEscaped ? cell : ofText(cell))
                .filter(paragraph -> !paragraph.isBlank())
                .toList();
        return paragraphs.size() == 1
                ? paragraphs.get(0)
                : paragraphs.stream().map(text -> "<p>" + text + "</p>").collect(Collectors.joining("   "));
    }

    /** The forms that a line may have after import, export and {@link #ofCell}. Moodle 5 drops tag-like text. */
    public static Stream<String> exportedForms(String line) {
        return Stream.of(line, withoutTags(line), withoutTags(line + "</p>"))
                .map(String::strip)
                .flatMap(text -> Stream.of(ofText(text), text))
                .distinct();
    }

    public static String withoutTags(String html) {
        return TAG.matcher(html).replaceAll("");
    }

    public static String ofText(String text) {
        return withoutBackslashes(text.replace("&", "&amp;").replace("<", "&lt;"));
    }

    /** Moodle's CSV reader takes a backslash before a quote for an escape, and then refuses the whole file. */
    static String withoutBackslashes(String cell) {
        return cell.replace("\\", "&#92;");
    }
}
