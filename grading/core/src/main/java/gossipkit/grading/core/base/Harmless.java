package gossipkit.grading.core.base;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Text that comes from a subject, made safe to print: a terminal obeys control characters, a log reader is misled by
 * those that reorder text, and a build server obeys commands that it reads in a log.
 */
public final class Harmless {

    /** Longer text than that is not for reading. */
    public static final int CHARS_MAX = 10_000;

    private static final int NAME_CHARS_MAX = 200;
    private static final String CUT = "...";
    // GitHub's runner obeys ::command:: where a line starts, after any white space, and ##[command] anywhere; Azure's
    // agent obeys ##vso[command], TeamCity ##teamcity[command].
    private static final Pattern COMMAND_AT_START =
            Pattern.compile("^([^\\S\\n]*+)::", Pattern.MULTILINE | Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern COMMAND_ANYWHERE = Pattern.compile("##(\\p{Alpha}*+)\\[");

    private Harmless() {}

    /** A name, or a list of names, in one short line. */
    public static String name(String name) {
        return line(name, NAME_CHARS_MAX);
    }

    /** At most {@code charsMax} characters in one line. */
    public static String line(String text, int charsMax) {
        return cut(replaced(text.strip().replaceAll("\\R", " "), false), charsMax);
    }

    /** At most {@code charsMax} characters, with its line ends kept as {@code \n}. */
    public static String block(String text, int charsMax) {
        return cut(replaced(text.replace("\r\n", "\n").replace("\t", "    "), true), charsMax);
    }

    /** As {@link #block(String, int)}, with at most {@link #CHARS_MAX} characters. */
    public static String block(String text) {
        return block(text, CHARS_MAX);
    }

    /** At most {@code charsMax} characters for anywhere in a line but its start; every line end is a {@code ?}. */
    public static String part(String text, int charsMax) {
        return cut(withoutCommandsAnywhere(withoutControls(text, false)), charsMax);
    }

    /**
     * In which no line is a command to a build server. Lines that were harmless need it again once they are wrapped.
     */
    public static String withoutCommands(String text) {
        return withoutCommandsAnywhere(COMMAND_AT_START.matcher(text).replaceAll("$1?:"));
    }

    private static String withoutCommandsAnywhere(String text) {
        return COMMAND_ANYWHERE.matcher(text).replaceAll("#?$1[");
    }

    /** The greatest index up to that one at which text can be cut: not in the middle of a character. */
    public static int endAt(String text, int index) {
        boolean inside = index > 0 && Character.isHighSurrogate(text.charAt(index - 1));
        return inside ? index - 1 : index;
    }

    /** Breaks a line into pieces of at most {@code charsMax} characters, at spaces where it has any. */
    public static List<String> wrapped(String line, int charsMax) {
        List<String> pieces = new ArrayList<>();
        String rest = line;
        while (rest.length() > charsMax) {
            int space = rest.lastIndexOf(' ', charsMax);
            int end = space > 0 ? space : endAt(rest, charsMax);
            pieces.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        pieces.add(rest);
        return pieces;
    }

    private static String cut(String text, int charsMax) {
        return text.length() <= charsMax ? text : text.substring(0, endAt(text, charsMax - CUT.length())) + CUT;
    }

    private static String replaced(String text, boolean keepLineEnds) {
        return withoutCommands(withoutControls(text, keepLineEnds));
    }

    private static String withoutControls(String text, boolean keepLineEnds) {
        StringBuilder safe = new StringBuilder(text.length());
        int[] all = text.codePoints().toArray();
        for (int i = 0; i < all.length; i++) {
            boolean kept = (keepLineEnds && all[i] == '\n') || isHarmless(all[i]) || joins(all, i);
            safe.appendCodePoint(kept ? all[i] : '?');
        }
        return safe.toString();
    }

    /** Emoji and scripts such as Persian need joiners. Beside ASCII, one would only hide a difference. */
    private static boolean joins(int[] text, int index) {
        return (text[index] == '\u200c' || text[index] == '\u200d')
                && index > 0
                && index + 1 < text.length
                && Math.min(text[index - 1], text[index + 1]) > Byte.MAX_VALUE
                && isHarmless(text[index - 1])
                && isHarmless(text[index + 1]);
    }

    private static boolean isHarmless(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
