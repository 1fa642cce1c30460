package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Where the rows and columns of a diagram are, in pixels. */
final class Scale {

    /** The height of a row. */
    static final int ROW = 30;
    /** The height of a printed line. */
    static final int PRINTED = 20;

    /** The height of the columns' heads. */
    static final int HEAD = 32;
    /** How much of a row's text is shown; all of it is told in its title. */
    private static final int TEXT_CHARS_MAX = 56;

    private static final int LAST_CALL_CHARS_MAX = 200;

    private static final int TIME_WIDTH = 104;
    private static final int PITCH_MIN = 116;
    private static final int PITCH_MAX = 168;
    private static final int MARGIN = 32;
    private static final double CHAR_WIDTH = 7.3;

    private final List<DiagramRow> rows;
    private final int columns;
    private final int pitch;
    private final int textLengthMax;
    private final int[] ys;
    private final int height;
    private final int printedLengthMax;
    private final List<Integer> printedYs = new ArrayList<>();

    Scale(Diagram diagram) {
        rows = diagram.rows();
        columns = diagram.members().size();
        int wordLengthMax = Stream.concat(
                        diagram.members().stream(),
                        rows.stream().flatMap(row -> row.arrow().stream()).map(arrow -> arrow.label()))
                .mapToInt(String::length)
                .max()
                .orElse(0);
        pitch = Math.min(PITCH_MAX, Math.max(PITCH_MIN, width(wordLengthMax) + MARGIN));
        textLengthMax = rows.stream().mapToInt(row -> text(row).length()).max().orElse(0);
        ys = new int[rows.size()];
        int y = HEAD;
        for (int row = 0; row < ys.length; row++) {
            y = placePrinted(diagram.printedBefore(row), y + (rows.get(row).leftOutBefore() > 0 ? ROW : 0)) + ROW;
            ys[row] = y - ROW / 2;
        }
        height = placePrinted(diagram.printedBefore(ys.length), y) + ROW / 4;
        printedLengthMax = diagram.printed().stream()
                .mapToInt(line -> line.text().length())
                .max()
                .orElse(0);
    }

    /** What is shown of the text of that row. */
    static String text(DiagramRow row) {
        return Harmless.line(row.text(), row.lastCall() ? LAST_CALL_CHARS_MAX : TEXT_CHARS_MAX);
    }

    /** Returns where they end. */
    private int placePrinted(List<PrintedLine> lines, int top) {
        for (int line = 0; line < lines.size(); line++) {
            printedYs.add(top + line * PRINTED + PRINTED / 2);
        }
        return top + lines.size() * PRINTED;
    }

    int printedY(int line) {
        return printedYs.get(line);
    }

    int x(int column) {
        return TIME_WIDTH + column * pitch;
    }

    int y(int row) {
        return ys[row];
    }

    int textX() {
        // A lone member's messages reach nobody, at its right.
        return x(columns - 1) + MARGIN + (columns == 1 ? pitch : 0);
    }

    int width() {
        return Math.max(textX() + width(textLengthMax), TIME_WIDTH + width(printedLengthMax)) + MARGIN;
    }

    int height() {
        return height;
    }

    /** How many characters fit between columns that far from each other. */
    int charsIn(int pitches) {
        return (int) ((pitches * pitch - MARGIN) / CHAR_WIDTH) + 1;
    }

    /** Where a message ends that nobody receives: short of the next column. */
    int nowhere(int from) {
        boolean last = from == columns - 1 && columns > 1;
        return x(from) + (last ? -1 : 1) * pitch * 2 / 3;
    }

    /** Where an instant is that is not before that row. Rows are evenly spaced, so that between two rows is enough. */
    int yAt(int row, long at) {
        for (int next = row + 1; next < ys.length; next++) {
            if (rows.get(next).at() >= at) {
                return rows.get(next).at() == at ? ys[next] : ys[next] - ROW / 2;
            }
        }
        return height - ROW / 4;
    }

    private static int width(int chars) {
        return (int) (chars * CHAR_WIDTH);
    }
}
