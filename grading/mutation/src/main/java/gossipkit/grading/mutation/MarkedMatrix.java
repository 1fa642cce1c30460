package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.mutation.MutantResult.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The written mutants under a course's marking. It runs only the checks whose outcomes that marking still lacks. */
public final class MarkedMatrix {

    private final CourseMarking marking;
    private final List<KnownMutant> mutants;
    private final IncrementalMatrix whole;

    /** The page's properties, which a whole lab's grade does not run. They say nothing of the bonus. */
    private final Optional<IncrementalMatrix> page;

    /** @param runs gives the run of a lab's checks */
    public MarkedMatrix(
            CourseMarking marking, IncrementalMatrix whole, List<KnownMutant> mutants, Function<Lab, MutantRun> runs) {
        this.marking = marking;
        this.mutants = mutants;
        this.whole = whole;
        this.page = Optional.of(Labs.wholeInMarkingOf(marking.lab()))
                .filter(lab -> lab.marking() == Marking.PAGE)
                .map(runs)
                .map(run -> new IncrementalMatrix(run.kit(), run, KnownMutants.ofBase(mutants)));
    }

    public boolean hasFreeChecks() {
        return marking.hasFreeChecks();
    }

    /** Those results of the whole lab as the course marks them. Runs what is missing for that. */
    public List<MutantResult> of(List<MutantResult> results, Progress progress) {
        page.ifPresent(matrix -> matrix.complete(progress));
        if (hasFreeChecks()) {
            runGuarantees(mutant -> !outcomesOf(mutant).stream().allMatch(marking::costs), progress);
        }
        return results.stream().map(this::marked).toList();
    }

    private MutantResult marked(MutantResult result) {
        KnownMutant mutant = result.mutant();
        List<MutantFailures> outcomes = outcomesOf(mutant);
        Status status = result.status();
        if (hasFreeChecks() && status != Status.NOT_COMPILED) {
            status = marking.statusOf(outcomes, List.of(mutant.declared()));
        }
        return result.marked(MutantResult.of(mutant, outcomes, marking.graded()), status);
    }

    /** That mutant with what it gets in the course, with the first seed. */
    public ExplainedMutant explained(ExplainedMutant classic, Progress progress) {
        KnownMutant mutant = classic.result().mutant();
        Supplier<GradeReport> grade = () -> outcomesOf(mutant).get(0).grade(marking.graded());
        runGuarantees(other -> other.equals(mutant) && grade.get().works(), progress);
        return classic.with(grade.get());
    }

    private void runGuarantees(Predicate<KnownMutant> needsThem, Progress progress) {
        whole.runGuarantees(CourseMarking.guaranteesOf(marking.graded()), needsThem, progress);
    }

    private List<MutantFailures> outcomesOf(KnownMutant mutant) {
        List<MutantFailures> outcomes = new ArrayList<>(whole.outcomesOf(mutant));
        List<MutantFailures> ofPage =
                page.map(matrix -> matrix.outcomesOf(mutant)).orElse(List.of());
        for (int seed = 0; seed < ofPage.size(); seed++) {
            outcomes.set(seed, outcomes.get(seed).plus(ofPage.get(seed)));
        }
        return outcomes;
    }

    /** How many of the mutants lose points, if that is known without a run. */
    public Optional<Score> losingPoints() {
        Points full = Points.of(marking.lab().exercise().points());
        List<Points> scores = mutants.stream()
                .map(mutant -> MutantResult.of(mutant, outcomesOf(mutant), marking.graded()))
                .filter(result -> result.status() != Status.NOT_COMPILED)
                .map(MutantResult::score)
                .toList();
        return Optional.of(new Score(scores.size() - Collections.frequency(scores, full), scores.size()))
                .filter(score -> score.of() > 0 && page.orElse(whole).isComplete());
    }
}
