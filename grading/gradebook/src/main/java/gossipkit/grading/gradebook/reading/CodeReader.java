package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.Authors;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.platform.Learner;
import java.util.List;
import java.util.Optional;

/** Looks into submissions, which the gradebook cannot do itself. The defaults see no code and no clone. */
public interface CodeReader {

    CodeReader NONE = new CodeReader() {};

    /** Tells versions of a submission apart. */
    default String hashOf(Submission version) {
        return GradedCodeHasher.NONE;
    }

    /**
     * Empty if the submission is no git clone.
     *
     * @param commit the hash, tag or branch that the instructor has named
     */
    default Optional<Reading> cloneOf(Submission submission, Authors authors, Optional<String> commit) {
        return Optional.empty();
    }

    /** A repository that is not the learner's, but has a commit by them. */
    default Optional<String> otherRepositoryOf(Learner learner) {
        return Optional.empty();
    }

    /** @param submission has a defect if nothing of it can be graded */
    record Reading(Submission submission, History history, List<Notice> notices) {}
}
