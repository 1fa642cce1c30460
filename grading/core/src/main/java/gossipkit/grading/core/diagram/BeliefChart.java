package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Story;
import java.util.List;
import java.util.Optional;

/**
 * The timeline of a failing run in a report: one lane for each member, and the injected faults. A lane shows the
 * member's belief over time, which is its state or the messages it has delivered. All text is safe to print.
 *
 * @param topic the keys of the state or deliveries that the lanes show; empty if they show all keys
 * @param end when the check stopped the run
 * @param legend the texts of the latest beliefs. Any other belief is drawn as {@link Span#OTHER}
 * @param faults what was done to the members and the network, oldest first
 * @param leftOut counts of what is not drawn
 */
public record BeliefChart(
        String topic,
        long start,
        long end,
        List<Lane> lanes,
        List<String> legend,
        List<Fault> faults,
        List<String> leftOut) {

    /** One member. Each span lasts until the next. */
    public record Lane(String member, List<Span> spans) {}

    /** @param belief its place in the legend, or {@link #OTHER} or {@link #DOWN} */
    public record Span(long from, int belief) {

        /** A belief that is not in the legend, or not known. */
        public static final int OTHER = -1;

        /** The member has crashed. */
        public static final int DOWN = -2;
    }

    /** @param member empty if it concerns the network */
    public record Fault(long at, String member, String text) {}

    /**
     * The chart of a run; empty if no belief of a member is known.
     *
     * @param about the member that the failure is about
     */
    public static Optional<BeliefChart> of(Story story, List<RecordedCall> calls, Optional<String> about) {
        return new BeliefReader(story, calls).read(about);
    }

    /** The letter of a belief, for readers who cannot tell the colours apart. */
    public static String sign(int belief) {
        return switch (belief) {
            case Span.DOWN -> "#";
            case Span.OTHER -> "";
            default -> Character.toString('A' + belief);
        };
    }

    /** Where an instant is between start and end, in percent. */
    public double percent(long at) {
        return Math.round(1_000.0 * (at - start) / Math.max(1, end - start)) / 10.0;
    }
}
