package gossipkit.grading.core.diagram;

import java.util.List;
import java.util.Optional;

/**
 * One line of a diagram. A column is a number from 0.
 *
 * @param leftOutBefore how many lines are left out between this and the one before it
 * @param at when
 * @param column where the mark stands, if there is one
 * @param mark what stands there, or {@link #LIFE} if nothing does
 * @param arrow the message that was sent, if one was
 * @param down the columns of those whose process is down
 * @param text what stands at the right
 * @param lastCall whether it shows the last call of the run, after which the check stopped. Where a model judges each
 *     call, this is the call that failed, or a query or a timer that showed its mistake directly after it
 * @param call the call of the subject that begins in this row, if that was recorded
 */
public record DiagramRow(
        int leftOutBefore,
        long at,
        Optional<Integer> column,
        char mark,
        Optional<DiagramArrow> arrow,
        List<Integer> down,
        String text,
        boolean lastCall,
        Optional<DiagramCall> call) {

    /** Nothing happens: the member lives on. */
    public static final char LIFE = '|';
    /** A call. */
    public static final char CALL = 'o';
    /** A changed belief. */
    public static final char BELIEF = '!';
    /** A crash. */
    public static final char CRASH = '#';
    /** Something done to the cluster. */
    public static final char NOTE = '*';
    /** The moment at which a check fails that blames no call. Such a row has no column. */
    public static final char FAILURE = '=';

    /** Makes the text legible, and safe to print. */
    public DiagramRow {
        down = List.copyOf(down);
        text = Diagram.legible(text);
    }

    /** What stands in place of the lines that are left out before it. */
    String gapText() {
        return leftOutBefore + (leftOutBefore == 1 ? " more line" : " more lines");
    }

    /** The timers that its call sets or handles; empty if there are none. */
    public String timers() {
        return call.map(DiagramCall::timers).orElse("");
    }

    /** The changes that its call has made to the subject's own fields, a line each. */
    public List<String> fields() {
        return call.map(DiagramCall::fields).orElse(List.of());
    }

    DiagramRow withoutFields() {
        return new DiagramRow(
                leftOutBefore, at, column, mark, arrow, down, text, lastCall, call.map(DiagramCall::withoutFields));
    }

    /** Its text, followed by its timers. */
    public String textWithTimers() {
        return Row.joined(text, timers());
    }
}
