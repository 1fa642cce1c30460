package gossipkit.tests.@lab@.harness;

import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.util.List;
import java.util.Optional;

/**
 * One input of a history. It must make sense after any other steps, because the minimiser drops steps.
 *
 * @param level in centimetres. It also chooses the sender of a message. Some kinds take their level from the run
 */
public record Step(Kind kind, long level) implements Simplifiable<Step> {

    /** The highest level of a short history. */
    static final long TAME_MAX = 9;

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

    @Override
    public List<Step> simpler() {
        return Tame.below(level, 1).stream().map(lower -> new Step(kind, lower)).toList();
    }

    @Override
    public Optional<String> awkward() {
        return Optional.of("the level " + level).filter(words -> level > TAME_MAX);
    }
}
