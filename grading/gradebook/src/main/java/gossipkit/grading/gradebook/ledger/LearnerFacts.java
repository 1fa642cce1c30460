package gossipkit.grading.gradebook.ledger;

import java.util.List;
import java.util.Optional;

/**
 * All that one learner's mark is decided from, beside the policy and the grades.
 *
 * @param sources the submissions that are clearly theirs
 * @param wroteIn somebody else's repository that has a commit by this learner
 * @param uncollected a member of the team whose repository {@code collect} has never fetched
 * @param notices what the reading has found that changes no mark
 */
public record LearnerFacts(
        Author author,
        List<Source> sources,
        Absence absence,
        Optional<String> wroteIn,
        Optional<String> uncollected,
        List<Notice> notices) {

    /**
     * What is known of a learner who has no submission.
     *
     * @param sign why they may have handed in something after all
     * @param mayHaveFile whether a submission without a clear owner may be theirs
     * @param teamHint how a teammate's submission would count for them; may be empty
     */
    public record Absence(Optional<String> sign, boolean mayHaveFile, String teamHint) {}

    /** Even a submission that counts for nobody gets a report, on one of its versions. */
    public static LearnerFacts ofNobody(Source source) {
        Absence none = new Absence(Optional.empty(), false, "");
        return new LearnerFacts(Author.NOBODY, List.of(source), none, Optional.empty(), Optional.empty(), List.of());
    }
}
