package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.List;

/**
 * What the written mutants outside the bonus cost a learner, under a course's marking.
 *
 * @param lab with the course's settings
 * @param results the points of each mutant in that course
 */
public record MarkingCost(Lab lab, List<MutantResult> results) {

    /** The mutants that keep full points, with at least one seed. */
    public List<KnownMutant> unpunished() {
        Points full = Points.of(lab.exercise().points());
        return results.stream()
                .filter(result -> result.score().equals(full))
                .map(MutantResult::mutant)
                .toList();
    }

    public boolean missesMost() {
        return 2 * unpunished().size() > results.size();
    }

    /** {@code 8 of 107 written mutants outside the bonus lose points in this course, and 99 keep full points}. */
    public String summary() {
        int kept = unpunished().size();
        long ofDroppedTasks = unpunished().stream()
                .filter(mutant -> lab.terms().drops(mutant.declared()))
                .count();
        return (results.size() - kept) + " of " + results.size() + " written mutants"
                + (lab.bonus().isPresent() ? " outside the bonus" : "") + " lose points in this course"
                + (kept == 0 ? "" : ", and " + kept + (kept == 1 ? " keeps" : " keep") + " full points")
                + (ofDroppedTasks == 0 ? "" : " (" + ofDroppedTasks + " in dropped tasks)");
    }

    /** Says that the count is about points, and not about the pass. */
    public String noteOnGuarantees() {
        return lab.guarantees().isEmpty()
                ? "No guarantees were run on them, since this course checks none."
                : "The guarantees were not run on them, so some may not pass in spite of their points.";
    }
}
