package gossipkit.grading.remote.testrunner;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One text of a failed comparison, with a mark where it first differs. Only white space in the mark is escaped. */
record MarkedText(String text, int start, int end) {
    /** With its margins, a line fits a terminal of 80 columns. */
    private static final int COLUMNS_MAX = 52;

    private static final int COLUMNS_BEFORE_MAX = 40;
    private static final int CONTEXT_LINES = 4;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}\\p{Cs}\\p{Mn}]");

    /** Marks the invisible characters, if any, from {@code start} on, where the text differs from {@code other}. */
    static MarkedText of(String text, int start, String other) {
        int limit = lineEnd(text, start);
        int otherLimit = lineEnd(other, start);
        while (limit > start && otherLimit > start && text.charAt(limit - 1) == other.charAt(otherLimit - 1)) {
            limit--;
            otherLimit--;
        }
        int end = start;
        while (end < text.length() && (end == start || end < limit) && isInvisible(text.codePointAt(end))) {
            end = text.offsetByCodePoints(end, 1);
        }
        return new MarkedText(text, start, end);
    }

    private static int lineEnd(String text, int index) {
        int lineBreak = text.indexOf('\n', index);
        return lineBreak < 0 ? text.length() : lineBreak + 1;
    }

    private static boolean isInvisible(int character) {
        return INVISIBLE.matcher(Character.toString(character)).matches();
    }

    /** Whether the text is one short line with a visible difference. */
    boolean isObvious() {
        return start == end && text.length() <= COLUMNS_MAX && !text.contains("\n");
    }

    String place() {
        return "line " + line() + ", column " + (text.codePointCount(lineStart(), start) + 1);
    }

    private long line() {
        return text.chars().limit(start).filter(one -> one == '\n').count() + 1;
    }

    private int lineStart() {
        return text.lastIndexOf('\n', start - 1) + 1;
    }

    String differingCharacter() {
        if (start == text.length()) {
            return "the end of the text";
        }
        int first = text.codePointAt(start);
        String name = switch (first) {
            case ' ' -> "a space";
            case '\t' -> "a tab";
            case '\n' -> "a line break";
            case '\r' -> "a carriage return";
            case '\u00a0', '\u202f' -> "a non-breaking space";
            default -> start < end ? "a special character" : "'" + Character.toString(first) + "'";
        };
        return start < end || first > '~' ? name + " (" + escaped(Character.toString(first)) + ")" : name;
    }

    /** Java's escapes are ASCII, so every terminal shows them. */
    private static String escaped(String part) {
        return part.chars()
                .limit(COLUMNS_MAX)
                .mapToObj(unit -> switch (unit) {
                    case ' ' -> "\\s";
                    case '\t' -> "\\t";
                    case '\n' -> "\\n";
                    case '\r' -> "\\r";
                    default -> String.format(Locale.ROOT, "\\u%04x", unit);
                })
                .collect(Collectors.joining());
    }

    /** The numbered lines around the mark, each after a line break. */
    String excerpt() {
        long marked = line();
        long first = Math.max(1, marked - CONTEXT_LINES);
        int from = lineStart();
        for (long number = marked; number > first; number--) {
            from = text.lastIndexOf('\n', from - 2) + 1;
        }
        StringBuilder rows = new StringBuilder();
        for (long number = first; number <= marked || from < text.length(); number++) {
            if (number > marked + CONTEXT_LINES) {
                return rows + "\n ...";
            }
            String margin = String.format(Locale.ROOT, "%4d", number);
            List<String> shown = number == marked ? markedLine() : List.of(cut(restOfLine(from)));
            rows.append(("\n" + margin + " | " + String.join("\n" + " ".repeat(margin.length() + 3), shown))
                    .stripTrailing());
            from = lineEnd(text, from);
        }
        return rows.toString();
    }

    private List<String> markedLine() {
        String before = printable(lineStart(), start);
        if (width(before) > COLUMNS_BEFORE_MAX) {
            before = "..." + before.substring(before.offsetByCodePoints(before.length(), -COLUMNS_MAX / 2));
        }
        String line = before + escaped(text.substring(start, end)) + printable(end, lineEnd(text, start));
        return List.of(cut(line), " ".repeat(width(before)) + "^ here");
    }

    private String restOfLine(int from) {
        return printable(from, lineEnd(text, from));
    }

    private String printable(int from, int to) {
        return text.substring(from, to).replaceFirst("\r?\n", "").replace("\t", "    ");
    }

    private static String cut(String line) {
        return width(line) <= COLUMNS_MAX ? line : line.substring(0, line.offsetByCodePoints(0, COLUMNS_MAX)) + "...";
    }

    private static int width(String line) {
        return line.codePointCount(0, line.length());
    }
}
