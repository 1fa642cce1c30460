package gossipkit.tests.@lab@.harness;

/**
 * One input of a history. It must make sense after any other steps, because shrinking leaves steps out.
 *
 * @param level in centimetres; some kinds take their level from the run instead
 */
public record Step(Kind kind, long level) {

    /** What can happen to a member. */
    public enum Kind {
        /** It hears the level. */
        HEAR,
        /** It hears its highest level again. */
        HEAR_AGAIN,
        /** It hears a level just above its highest one. */
        HEAR_JUST_ABOVE
    }

    /** The member hears that level. */
    public static Step hear(long level) {
        return new Step(Kind.HEAR, level);
    }
}
