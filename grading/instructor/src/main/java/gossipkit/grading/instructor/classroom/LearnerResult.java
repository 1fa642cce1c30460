package gossipkit.grading.instructor.classroom;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the gradebook has for one learner.
 *
 * @param submissions the names of those that are clearly this learner's
 * @param problem why no mark goes to the platform; there may be a mark all the same, if the roster has another one
 * @param changesRow whether a mark is written that the roster does not have yet, or has with another comment
 */
record LearnerResult(
        Learner learner,
        List<String> submissions,
        Optional<Mark> mark,
        Optional<String> problem,
        boolean changesRow,
        List<Caution> cautions) {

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

    /** How the mark comes about, why it is not written, and what else to know. */
    String remark() {
        return mark.map(given -> given.remark()
                                + problem.map(why -> "; not written: " + why).orElse(""))
                        .orElseGet(problem::orElseThrow)
                + cautions.stream().map(caution -> "; check: " + caution.text()).collect(Collectors.joining());
    }
}
