package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The facts of one batch.
 *
 * @param learners in the roster's order
 * @param sources each submission by its name, as it is if no entry names a commit
 * @param owners by the name of each submission that has any
 * @param unowned by the name of each other submission, why it has none
 * @param notices those that concern the whole cohort
 */
public record Ledger(
        Roster roster,
        Policy policy,
        SequencedMap<Learner, LearnerFacts> learners,
        SequencedMap<String, Source> sources,
        Map<String, List<Learner>> owners,
        SequencedMap<String, Notice> unowned,
        List<Notice> notices) {

    public List<Learner> ownersOf(String submission) {
        return owners.getOrDefault(submission, List.of());
    }
}
