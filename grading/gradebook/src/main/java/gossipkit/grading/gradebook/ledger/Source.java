package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.search.Submission;
import java.util.List;
import java.util.Set;

/**
 * A submission, with whose it is and how it was handed in.
 *
 * @param ownership the rules by which it belongs to its authors
 * @param notices what the reading has found that changes no mark
 */
public record Source(
        Submission submission, Authors authors, Set<Rule> ownership, History history, List<Notice> notices) {

    public String name() {
        return submission.name();
    }

    public boolean isClone() {
        return !(history instanceof History.Uploads);
    }
}
