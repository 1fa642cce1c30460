package gossipkit.grading.gradebook.reading;

import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.NamePattern;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What is known of where the submissions of a batch come from, beside a platform's names.
 *
 * @param collected the owners that {@code collect} has recorded, by the name of the submission
 * @param ofTeams the names of the collected repositories that are a team's, and not one member's
 * @param clones the names of the submissions that are git repositories
 * @param pattern the pattern of names that an earlier batch has taken
 */
public record Origins(
        Map<String, NameMatch> collected, Set<String> ofTeams, Set<String> clones, Optional<NamePattern> pattern) {

    public static final Origins UNKNOWN = new Origins(Map.of(), Set.of(), Set.of(), Optional.empty());
}
