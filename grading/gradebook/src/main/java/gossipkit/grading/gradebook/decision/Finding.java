package gossipkit.grading.gradebook.decision;

import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.report.marking.MarkTerms;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which code of one submission counts, and how late it is.
 *
 * @param missing the fact without which that cannot be said
 * @param askBeforeZero what the instructor must settle before this code gives 0
 * @param wanted the versions whose grades could change this finding
 */
record Finding(
        Optional<Version> version,
        MarkTerms terms,
        Optional<String> note,
        Optional<Notice> missing,
        Optional<Notice> askBeforeZero,
        Set<Rule> rules,
        List<Notice> notices,
        List<Version> wanted) {

    /** For a submission that has only one version. */
    static Finding of(
            MarkTerms terms, Optional<String> note, Optional<Notice> missing, Set<Rule> rules, List<Notice> notices) {
        return new Finding(Optional.empty(), terms, note, missing, Optional.empty(), rules, notices, List.of());
    }
}
