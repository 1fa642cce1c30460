package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.reading.SubmissionAuthors;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a batch knows beside one clone, and needs to tell whose its commits are.
 *
 * @param givenUp the collected repositories whose owners now have others, as after a change of login
 * @param firstLook at any of the repositories
 */
record Cohort(
        SubmissionAuthors owners,
        CommitIndex index,
        HandoutHistory handout,
        Set<String> givenUp,
        Optional<Instant> firstLook) {

    boolean isInOtherTeam(Commit commit, String clone) {
        return index.clonesWith(commit).stream()
                .anyMatch(other -> !owners.areOfOneTeam(clone, other) && !givenUp.contains(other));
    }

    boolean isByOwner(Commit commit, String clone) {
        return index.learnersWith(commit.author()).stream().anyMatch(owners.authorsOf(clone)::contains);
    }

    boolean isByLearner(Commit commit) {
        return !index.learnersWith(commit.author()).isEmpty();
    }

    /** The other submissions of the clone's authors. */
    List<String> siblingsOf(String clone) {
        return owners.authorsOf(clone).stream()
                .flatMap(author -> owners.submissionsOf(author).stream())
                .map(Submission::name)
                .filter(name -> !name.equals(clone))
                .distinct()
                .toList();
    }
}
