package gossipkit.grading.mutation;

import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.text.ReportMark;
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

    /** This mutant with its grade in a course. Full points in the mark's other parts can make that a pass. */
    ExplainedMutant with(GradeReport grade) {
        Mark mark = MarkingScheme.markWithFullParts(grade.lab(), ReportMark.scoreOf(grade));
        Optional<String> reason = mark.passed() ? Optional.empty() : MutantVerdict.reason(grade);
        return new ExplainedMutant(
                result, grade.score(), new MutantVerdict(reason, verdict.killer()), Optional.of(mark.points()));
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
                .or(() -> result.killedBy().stream().findFirst())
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
