package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Harmless;
import java.util.ArrayList;
import java.util.List;

/** Lines of a label and a text beside it, wrapped so that the text stays in its column. */
public final class Labelled {

    static final int WIDTH_MAX = 100;
    private static final int INDENT = 4;
    private static final int LABEL_WIDTH = 10;

    private Labelled() {}

    /** The lines, the first with the label. */
    public static List<String> lines(String label, String text) {
        return lines(label, text, WIDTH_MAX);
    }

    /** The same on a screen with so many columns. */
    public static List<String> lines(String label, String text, int columns) {
        String margin = " ".repeat(INDENT + LABEL_WIDTH);
        List<String> lines = new ArrayList<>();
        for (String part : text.split("\n", -1)) {
            Harmless.wrapped(part, room(columns)).forEach(piece -> lines.add(margin + Harmless.withoutCommands(piece)));
        }
        String head = " ".repeat(INDENT) + String.format("%-" + LABEL_WIDTH + "s", label);
        lines.set(0, head + lines.get(0).substring(margin.length()));
        return lines;
    }

    /** How many characters fit beside the label. */
    static int room(int columns) {
        return Math.max(LABEL_WIDTH, Math.min(WIDTH_MAX, columns) - INDENT - LABEL_WIDTH);
    }
}
