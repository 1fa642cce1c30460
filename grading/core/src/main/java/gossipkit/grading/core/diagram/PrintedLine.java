package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;

/**
 * A line that the subject printed, placed between the rows of a sequence diagram.
 *
 * @param rowsBefore how many rows stand above it
 * @param at when it was printed
 * @param text the call and the line, safe to print
 */
public record PrintedLine(int rowsBefore, long at, String text) {

    public PrintedLine {
        text = Harmless.part(text, Diagram.CHARS_MAX);
    }
}
