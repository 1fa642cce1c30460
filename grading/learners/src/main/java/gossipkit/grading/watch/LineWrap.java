package gossipkit.grading.watch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.report.text.Paint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jline.utils.AttributedString;

/** Fits coloured text into a terminal's width. No new line may start with what a build server takes for a command. */
public final class LineWrap {

    private static final int COLUMNS_MIN = 20;

    private LineWrap() {}

    /** Wraps the text. A line with {@code kit replay} or {@code kit grade} stays whole, so that it can be copied. */
    public static String exceptCommands(String text, Paint paint) {
        return Stream.of(text.split("\n", -1))
                .flatMap(line -> line.contains(paint.kit().line("replay") + " ")
                                || line.contains(paint.kit().line("grade") + " ")
                        ? Stream.of(line)
                        : wrapped(List.of(line), paint.columns()).stream())
                .collect(Collectors.joining("\n"));
    }

    /** Breaks the lines that are too long, at a space if there is one. They keep their colours. */
    static List<String> wrapped(List<String> lines, int columns) {
        int width = Math.max(COLUMNS_MIN, columns);
        List<String> pieces = new ArrayList<>();
        for (String line : lines) {
            AttributedString rest = AttributedString.fromAnsi(line);
            String margin = "";
            while (margin.length() + rest.columnLength() > width) {
                int room = rest.columnSubSequence(0, width - margin.length()).length();
                int space = rest.toString().lastIndexOf(' ', room);
                boolean atSpace = space > room / 2;
                pieces.add(margin
                        + Harmless.withoutCommands(
                                rest.subSequence(0, atSpace ? space : room).toAnsi()));
                rest = rest.subSequence(atSpace ? space + 1 : room, rest.length());
                margin = "    ";
            }
            pieces.add(margin.isEmpty() ? line : margin + Harmless.withoutCommands(rest.toAnsi()));
        }
        return pieces;
    }
}
