package gossipkit.grading.mutation;

import gossipkit.grading.core.result.Points;
import java.util.Optional;

/**
 * A mutant as the mutation report shows it in detail: its points, whether it would pass, and a check that kills it.
 *
 * @param finalMark present if a course changes the marking. The points and the verdict are then the course's
 */
public record ExplainedMutant(MutantResult result, Points points, MutantVerdict verdict, Optional<Points> finalMark) {

    public ExplainedMutant(MutantResult result, MutantVerdict verdict) {
        this(result, result.score(), verdict, Optional.empty());
    }

    /** This mutant with what it gets in a course. */
    public ExplainedMutant with(CourseGrade grade) {
        return new ExplainedMutant(
                result,
                grade.points(),
                new MutantVerdict(grade.reason(), verdict.killer()),
                Optional.of(grade.finalMark()));
    }

    /** {@code , final mark 69.0}; empty without a course's marking. */
    public String finalMarkText() {
        return finalMark.map(mark -> ", final mark " + mark).orElse("");
    }

    public String id() {
        return result.mutant().id();
    }

    /** The id of the check that is shown, or why there is none. */
    public String killerText() {
        return verdict.killer()
                .map(killer -> killer.check().id())
                .orElse(
                        result.status() == MutantResult.Status.KILLED
                                ? "other checks with each seed"
                                : "no check (" + result.status() + ")");
    }

    /** How many checks besides the shown one kill the mutant, in words. The mutant must have a killer. */
    public String otherKillersText() {
        int others = result.killedBy().size() - 1;
        return others == 0 ? "no other check" : others + (others == 1 ? " other check" : " other checks");
    }
}
