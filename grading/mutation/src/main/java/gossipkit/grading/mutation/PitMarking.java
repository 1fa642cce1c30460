package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A course's marking, applied to PIT's mutants. The first run of a mutant ends at its first killer, which may cost
 * nothing. So this also says which checks must still run.
 *
 * @param whole the checks of the first run
 * @param checks those that the marking runs, also in dropped tasks
 */
record PitMarking(CourseMarking marking, CheckCatalogue whole, CheckCatalogue checks) {

    /** Empty if the scores of that lab are the same in the course. */
    static Optional<PitMarking> of(Lab lab) {
        return CourseMarking.of(Labs.of(lab.id()))
                .filter(CourseMarking::hasFreeChecks)
                .map(marking -> new PitMarking(
                        marking,
                        CheckCatalogue.of(Labs.whole(lab.id())),
                        CheckCatalogue.of(Labs.wholeInMarkingOf(marking.lab()))));
    }

    boolean isDecided(PitMutation mutation) {
        return next(mutation).isEmpty();
    }

    /** The tasks' checks that have not run on the mutant, or else the guarantees. None once it costs something. */
    List<CheckInfo> next(PitMutation mutation) {
        if (mutation.isUnchanged() || mutation.leavesDenominator() || marking.costs(knownOf(mutation))) {
            return List.of();
        }
        MutantFailures finished = mutation.survived() ? mutation.outcomes().after(whole.checks()) : mutation.outcomes();
        List<CheckInfo> ofTasks = finished.missing(checks.checks());
        return ofTasks.isEmpty() ? finished.missing(CourseMarking.guaranteesOf(marking.graded())) : ofTasks;
    }

    private static MutantFailures knownOf(PitMutation mutation) {
        return MutantFailures.of(mutation.killedBy().stream(), Outcome.FAILED).plus(mutation.outcomes());
    }

    /** A decided mutant with its status in the course, and with its known killers there. A survivor keeps the checks that it fails. */
    PitMutation marked(PitMutation mutation) {
        MutantFailures known = knownOf(mutation);
        List<String> concerned = Stream.concat(known.killers().stream(), mutation.coveredBy().stream())
                .toList();
        MutantResult.Status status = marking.statusOf(
                List.of(known), concerned.stream().map(CheckInfo::taskOf).toList());
        boolean isSame = status == (mutation.survived() ? MutantResult.Status.SURVIVED : MutantResult.Status.KILLED);
        List<String> killers = status == MutantResult.Status.KILLED ? marking.killersIn(known) : known.killers();
        return mutation.leavesDenominator()
                ? mutation
                : mutation.with(isSame ? mutation.status() : status.name(), killers, mutation.witness());
    }
}
