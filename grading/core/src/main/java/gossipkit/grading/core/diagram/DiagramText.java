package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A diagram in ASCII: a column for the time, one for each member, and the text at the right. {@code o} is a call,
 * {@code !} a change in a member, {@code #} a crash, {@code X} a lost message, {@code *} something done to the cluster,
 * {@code >} a printed line. {@code =>} marks where the run fails, and {@code ~} a change of the subject's own fields.
 */
final class DiagramText {

    static final int WIDTH_MAX = 110;

    private static final String MARK = "=>";
    private static final int TEXT_WIDTH_MIN = 30;
    private static final int BESIDE_WIDTH_MIN = 24;
    private static final int ROW_CHARS_MAX = 300;
    private static final int LAST_CHARS_MAX = 1_000;
    private static final int TIME_WIDTH = 10;
    private static final int PITCH_MIN = 12;
    private static final int PITCH_MAX = 20;
    private static final int LAST_WIDTH = 8;
    private static final int ARROW_WIDTH_MIN = 4;

    /** More members than that leave no room for labels. */
    static final int MEMBERS_MAX = (WIDTH_MAX - TEXT_WIDTH_MIN - TIME_WIDTH) / PITCH_MIN;

    private final Diagram diagram;
    private final List<String> members;
    private final int pitch;
    private final int width;

    /** @param width of a line */
    DiagramText(Diagram diagram, int width) {
        this.diagram = diagram;
        this.width = width;
        this.members = diagram.members();
        int narrowest = Math.min(PITCH_MIN, (width - TIME_WIDTH) / Math.max(1, members.size()));
        int room = Math.max(
                Math.max(ARROW_WIDTH_MIN, narrowest),
                (width - TEXT_WIDTH_MIN - TIME_WIDTH) / Math.max(1, members.size()));
        int nameLengthMax = members.stream().mapToInt(String::length).max().orElse(0);
        int wanted = Math.max(labelLengthMax() + 6, nameLengthMax + 1);
        this.pitch = Math.min(room, Math.max(PITCH_MIN, Math.min(PITCH_MAX, wanted)));
    }

    private int labelLengthMax() {
        return diagram.rows().stream()
                .flatMap(row -> row.arrow().stream())
                .mapToInt(arrow -> arrow.label().length())
                .max()
                .orElse(0);
    }

    String draw() {
        List<String> lines = new ArrayList<>();
        if (!diagram.header().isBlank()) {
            lines.addAll(wrapped("", diagram.header()));
        }
        lines.addAll(head());
        diagram.notes().forEach(text -> lines.addAll(note(text)));
        for (int number = 0; number < diagram.rows().size(); number++) {
            DiagramRow row = diagram.rows().get(number);
            if (row.leftOutBefore() > 0) {
                lines.addAll(note(row.gapText()));
            }
            diagram.printedBefore(number).forEach(line -> lines.add(draw(line)));
            lines.addAll(draw(row, diagram.marks(number) ? MARK : ""));
            row.fields().forEach(change -> lines.addAll(drawField(change)));
        }
        diagram.printedBefore(diagram.rows().size()).forEach(line -> lines.add(draw(line)));
        return Harmless.withoutCommands(String.join("\n", lines));
    }

    private List<String> note(String text) {
        return wrapped("  ", "... " + text);
    }

    /** The names of the columns. A name that does not fit has a number, and is told in a line of its own. */
    private List<String> head() {
        StringBuilder line = new StringBuilder(String.format("%" + (TIME_WIDTH - 2) + "s", diagram.unit()));
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            String name = members.get(i);
            if (name.length() >= pitch) {
                lines.addAll(wrapped("  ", "(" + (i + 1) + ") is " + name));
                name = "(" + (i + 1) + ")";
            }
            line.append(" ".repeat(Math.max(1, at(i) - line.length()))).append(name);
        }
        lines.add(0, line.toString());
        return lines;
    }

    /** Text that does not fit goes on in further lines; where the columns leave little room, it stands below them. */
    private List<String> draw(DiagramRow row, String mark) {
        char[] line = lifelines(row).toCharArray();
        String time = Long.toString(row.at());
        put(line, 0, mark);
        put(line, Math.max(mark.length(), TIME_WIDTH - 2 - time.length()), time);
        row.column().ifPresent(column -> line[at(column)] = row.mark());
        boolean labelled = row.arrow().map(arrow -> drawArrow(line, arrow)).orElse(true);
        String label = labelled ? "" : row.arrow().map(DiagramArrow::label).orElse("");
        int charsMax = row.lastCall() ? LAST_CHARS_MAX : ROW_CHARS_MAX;
        String said = shortened(Row.joined(label, row.text()), charsMax);
        String text = diagram.numbered(row, Row.joined(said, shortened(row.timers(), charsMax)));
        String columns = new String(line);
        int room = width - line.length;
        if (text.length() <= room) {
            return List.of((columns + text).stripTrailing());
        }
        if (room < BESIDE_WIDTH_MIN) {
            List<String> lines = wrapped(" ".repeat(TIME_WIDTH + 2), text);
            lines.add(0, columns.stripTrailing());
            return lines;
        }
        List<String> lines = wrapped(lifelines(row), text);
        lines.set(0, columns + lines.get(0).substring(line.length));
        return lines;
    }

    /** A change of a field crosses the columns, as a printed line does. */
    private List<String> drawField(String change) {
        List<String> lines = wrapped(" ".repeat(TIME_WIDTH + 4), change);
        lines.set(0, " ".repeat(TIME_WIDTH + 2) + "~ " + lines.getFirst().stripLeading());
        return lines;
    }

    private String lifelines(DiagramRow row) {
        char[] line = blank();
        for (int i = 0; i < members.size(); i++) {
            line[at(i)] = row.down().contains(i) ? ' ' : DiagramRow.LIFE;
        }
        return new String(line);
    }

    private static String shortened(String text, int charsMax) {
        return text.length() <= charsMax ? text : text.substring(0, charsMax) + "... (replay --html shows more)";
    }

    /** A printed line crosses the columns, and keeps its characters. */
    private static String draw(PrintedLine printed) {
        return String.format("%" + (TIME_WIDTH - 2) + "s  > %s", printed.at(), printed.text());
    }

    /** That text in lines that begin with that margin. */
    private List<String> wrapped(String margin, String text) {
        int room = Math.max(PITCH_MIN, width - margin.length());
        List<String> lines = new ArrayList<>();
        Harmless.wrapped(text, room).forEach(piece -> lines.add(margin + piece));
        return lines;
    }

    /** Returns whether its label fits, or there is no need of one. */
    private boolean drawArrow(char[] line, DiagramArrow arrow) {
        if (arrow.isToItself()) {
            return true;
        }
        int from = at(arrow.from());
        List<Integer> heads = arrow.to().isEmpty()
                ? List.of(nowhere(from))
                : arrow.to().stream().map(this::at).toList();
        char[] before = line.clone();
        // The farthest first: a longer shaft would run over a nearer head.
        heads.stream()
                .sorted(Comparator.comparingInt((Integer head) -> -Math.abs(head - from)))
                .forEach(head -> drawShaft(line, from, head, arrow.lost() ? 'X' : head > from ? '>' : '<'));
        heads.forEach(head -> line[head] = before[head]);
        return heads.stream().sorted().anyMatch(head -> putLabel(line, from, head, arrow.label()));
    }

    private static void drawShaft(char[] line, int from, int head, char tip) {
        Arrays.fill(line, Math.min(from, head) + 1, Math.max(from, head), '-');
        line[head > from ? head - 1 : head + 1] = tip;
    }

    /** Returns whether there was room. */
    private static boolean putLabel(char[] line, int from, int head, String label) {
        int left = head > from ? from + 1 : head + 2;
        int room = Math.abs(head - from) - 2;
        int start = left + (room - label.length()) / 2;
        boolean fits = label.length() + 2 <= room
                && new String(line, start, label.length()).chars().allMatch(c -> c == '-');
        if (fits) {
            put(line, start, label);
        }
        return fits;
    }

    /** The end of an arrow that nobody receives: short of the next member. */
    private int nowhere(int from) {
        boolean last = from == TIME_WIDTH + (members.size() - 1) * pitch;
        return last && members.size() > 1 ? from - pitch + 1 : from + pitch - 1;
    }

    private int at(int column) {
        return TIME_WIDTH + column * pitch;
    }

    private char[] blank() {
        // The last column needs no room for arrows, unless it is the only one and its messages reach nobody.
        int lastWidth = members.size() > 1 ? LAST_WIDTH : pitch;
        char[] line = new char[TIME_WIDTH + Math.max(0, members.size() - 1) * pitch + lastWidth];
        Arrays.fill(line, ' ');
        return line;
    }

    private static void put(char[] line, int at, String text) {
        text.getChars(0, Math.min(text.length(), line.length - at), line, at);
    }
}
