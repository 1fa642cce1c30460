package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;

/**
 * A line that the subject printed, between the rows of a run.
 *
 * @param rowsBefore how many rows stand above it
 * @param at when it was printed
 * @param text the call and the line, safe to print
 */
public record PrintedLine(int rowsBefore, long at, String text) {

    /** Makes the text safe to print. */
    public PrintedLine {
        text = Harmless.part(text, Diagram.CHARS_MAX);
    }
}
