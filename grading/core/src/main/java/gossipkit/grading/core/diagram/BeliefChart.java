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
 * @param legend the texts of the latest beliefs, in the order of time. Any other belief is drawn as {@link Span#OTHER}
 * @param states the lab's states, with which those texts begin; empty if it has none, and letters stand for the texts
 * @param faults what was done to the members and the network, oldest first
 * @param leftOut counts of what is not drawn
 */
public record BeliefChart(
        String topic,
        long start,
        long end,
        List<Lane> lanes,
        List<String> legend,
        List<String> states,
        List<Fault> faults,
        List<String> leftOut) {

    /** A cached grade may lack the states. */
    public BeliefChart {
        states = states == null ? List.of() : states;
    }

    /** One member. Each span lasts until the next. */
    public record Lane(String member, List<Span> spans) {

        public int lastBelief() {
            return spans.getLast().belief();
        }
    }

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
    public static Optional<BeliefChart> of(
            Story story, List<RecordedCall> calls, Optional<String> about, List<String> states) {
        return new BeliefReader(story, calls, states).read(about);
    }

    /** What is written into the bar of a belief. */
    public String label(int belief) {
        return switch (belief) {
            case Span.DOWN -> "crashed";
            case Span.OTHER -> "?";
            default -> states.isEmpty() ? Character.toString('A' + belief) : legend.get(belief);
        };
    }

    /** The style class of a belief's bar. */
    public String css(int belief) {
        if (belief < 0 || states.isEmpty()) {
            return "belief" + belief;
        }
        return states.stream()
                .filter(legend.get(belief)::startsWith)
                .findFirst()
                .map(state -> "state" + states.indexOf(state))
                .orElse("unheard");
    }

    /** Whether any bar has that style class. The key explains only those. */
    public boolean shows(String css) {
        return lanes.stream()
                .flatMap(lane -> lane.spans().stream())
                .anyMatch(span -> css(span.belief()).equals(css));
    }

    /** Where the span with that index ends, in percent from the right. */
    public double percentAfter(Lane lane, int index) {
        return index + 1 == lane.spans().size()
                ? 0
                : percent(start + end - lane.spans().get(index + 1).from());
    }

    /** Where an instant is between start and end, in percent. */
    public double percent(long at) {
        return Math.round(1_000.0 * (at - start) / Math.max(1, end - start)) / 10.0;
    }
}
