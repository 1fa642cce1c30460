package gossipkit.tests.@lab@.harness;

import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.util.List;
import java.util.Optional;

/**
 * One input of a history. It must make sense after any other steps, because the minimiser drops steps.
 *
 * @param level in centimetres; some kinds take their level from the run instead
 */
public record Step(Kind kind, long level) implements Simplifiable<Step> {

    /** The highest level of a short history. */
    static final long TAME_MAX = 9;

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

    @Override
    public List<Step> simpler() {
        return Tame.below(level, 1).stream().map(lower -> new Step(kind, lower)).toList();
    }

    @Override
    public Optional<String> awkward() {
        return Optional.of("the level " + level).filter(words -> level > TAME_MAX);
    }
}
