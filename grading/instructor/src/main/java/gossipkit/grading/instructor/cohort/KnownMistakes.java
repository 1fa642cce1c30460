package gossipkit.grading.instructor.cohort;

import java.util.List;
import java.util.Optional;

/**
 * The mutants that submissions are compared with.
 *
 * @param all in the catalogue's order
 * @param absence why there are none, if there are none
 */
public record KnownMistakes(List<KnownMistake> all, Optional<String> absence) {

    /**
     * A mutant, and what it fails at.
     *
     * @param id the mutant's id
     * @param title the mistake in a few words
     * @param failed the ids of the checks that it fails
     */
    public record KnownMistake(String id, String title, List<String> failed) {}

    /** Those. */
    public static KnownMistakes of(List<KnownMistake> all) {
        return new KnownMistakes(List.copyOf(all), Optional.empty());
    }

    /** None, for that reason. */
    public static KnownMistakes absent(String why) {
        return new KnownMistakes(List.of(), Optional.of(why));
    }
}
