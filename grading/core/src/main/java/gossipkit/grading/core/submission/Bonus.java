package gossipkit.grading.core.submission;

import java.util.Optional;

/**
 * A subject's second class. Whatever is wrong with it costs nothing but the bonus.
 *
 * @param instances makes its objects; empty if there is none that could be used
 * @param problem what is wrong with one that is there, for its author
 */
public record Bonus(Optional<Instances> instances, Optional<String> problem) {

    /** No such class. */
    public static final Bonus NONE = new Bonus(Optional.empty(), Optional.empty());

    /** One that can be graded. */
    public static Bonus of(Instances instances) {
        return new Bonus(Optional.of(instances), Optional.empty());
    }

    /** One that cannot. */
    public static Bonus unusable(String problem) {
        return new Bonus(Optional.empty(), Optional.of(problem));
    }
}
