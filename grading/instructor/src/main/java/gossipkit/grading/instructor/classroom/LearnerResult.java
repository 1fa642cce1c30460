package gossipkit.grading.instructor.classroom;

import java.util.List;
import java.util.Optional;

/**
 * What the gradebook has for one learner.
 *
 * @param submissions the names of those that are clearly this learner's
 * @param problem why no mark goes to the platform; there may be a mark all the same, if the roster has another one
 */
record LearnerResult(Learner learner, List<String> submissions, Optional<Mark> mark, Optional<String> problem) {

    boolean isWritten() {
        return problem.isEmpty();
    }

    Optional<Mark> writtenMark() {
        return mark.filter(given -> isWritten());
    }

    /** Only for one that is not written. */
    Gradebook.Problem problemIn(Roster roster) {
        return new Gradebook.Problem(roster.labelOf(learner), problem.orElseThrow());
    }

    /** How the mark comes about, and why it is not written. */
    String remark() {
        return mark.map(given -> given.remark()
                        + problem.map(why -> "; not written: " + why).orElse(""))
                .orElseGet(problem::orElseThrow);
    }
}
