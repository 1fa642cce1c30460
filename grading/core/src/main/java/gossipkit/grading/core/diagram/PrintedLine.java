package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;

/** A line that the subject printed, between the rows of a sequence diagram. It names its call, and is safe to print. */
public record PrintedLine(int rowsBefore, long at, String text) {

    public PrintedLine {
        text = Harmless.part(text, Diagram.CHARS_MAX);
    }
}
