package gossipkit.tests.story;

/**
 * A position in a {@link Story}, the recorded run from which a report draws its diagram: after {@code events} events,
 * at the time {@code at} in the story's unit. {@code events} is negative if the story no longer reaches back so far.
 */
public record Moment(int events, long at) {}
