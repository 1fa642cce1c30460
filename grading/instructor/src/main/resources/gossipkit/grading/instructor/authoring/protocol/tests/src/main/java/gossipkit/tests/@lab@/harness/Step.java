package gossipkit.tests.@lab@.harness;

/**
 * One input of a history. It must make sense after any other steps, because shrinking leaves steps out.
 *
 * @param level in centimetres. It also chooses the sender of a message. Some kinds take their level from the run
 */
public record Step(Kind kind, long level) {

    /** What can happen to a member. */
    public enum Kind {
        /** Its own gauge shows the level. */
        READ,
        /** A peer sends the level. */
        RECEIVE,
        /** A peer sends the member's highest level again. */
        RECEIVE_AGAIN,
        /** A peer sends a level just above the member's highest one. */
        RECEIVE_JUST_ABOVE
    }

    /** The member's own gauge shows that level. */
    public static Step read(long level) {
        return new Step(Kind.READ, level);
    }

    /** A peer sends that level. */
    public static Step receive(long level) {
        return new Step(Kind.RECEIVE, level);
    }
}
