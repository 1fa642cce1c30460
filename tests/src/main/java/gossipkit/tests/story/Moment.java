package gossipkit.tests.story;

/**
 * A position in a {@link Story}, the recorded run from which a report draws its diagram.
 *
 * @param events how many of its events come before; negative if the story no longer reaches back so far
 * @param at when it is, in the story's unit
 */
public record Moment(int events, long at) {}
