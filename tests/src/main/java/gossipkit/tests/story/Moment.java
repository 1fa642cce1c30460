package gossipkit.tests.story;

/**
 * A place in a {@link Story}.
 *
 * @param events how many of its events come before; negative if the story no longer reaches back so far
 * @param at when it is, in the story's unit
 */
public record Moment(int events, long at) {}
