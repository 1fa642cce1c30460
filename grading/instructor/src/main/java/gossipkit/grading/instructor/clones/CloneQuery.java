package gossipkit.grading.instructor.clones;

import gossipkit.grading.gradebook.ledger.DueTime;
import java.util.List;
import java.util.Optional;

/**
 * All that the reading of one clone depends on beside the repository.
 *
 * @param typedDays the most late days that the instructor has entered for an author
 * @param codeInFolder the hash of the code that is checked out; empty if only commits count
 * @param seenTips what the clone had when no more work was accepted
 * @param isPastDue whether the batch runs after the due time, and so is no preview
 */
record CloneQuery(
        Clone repository,
        LabCode code,
        Cohort cohort,
        DueTime due,
        long daysAllowed,
        Optional<Long> typedDays,
        Optional<String> codeInFolder,
        Optional<List<String>> seenTips,
        boolean isPastDue) {

    long lastDay() {
        return Math.max(daysAllowed, typedDays.orElse(0L));
    }
}
