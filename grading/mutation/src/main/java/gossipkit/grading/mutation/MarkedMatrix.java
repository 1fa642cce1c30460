package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.mutation.MutantResult.Status;
import java.util.ArrayList;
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
    private final Function<Lab, MutantRun> runs;

    /** The page's properties, unless the whole lab's grade runs them. They say nothing of the bonus. */
    private final Optional<IncrementalMatrix> page;

    /** @param runs gives the run of a lab's checks */
    public MarkedMatrix(
            CourseMarking marking, IncrementalMatrix whole, List<KnownMutant> mutants, Function<Lab, MutantRun> runs) {
        this.marking = marking;
        this.mutants = mutants;
        this.whole = whole;
        this.runs = runs;
        this.page = Optional.of(Labs.wholeInMarkingOf(marking.lab()))
                .filter(lab -> lab.marking() != Labs.whole(lab.id()).marking())
                .map(runs)
                .map(run -> new IncrementalMatrix(run.kit(), run, KnownMutants.ofBase(mutants)));
    }

    /** With a matrix of the whole lab that has what the record and the cache have. */
    public static MarkedMatrix of(CourseMarking marking, List<KnownMutant> mutants, Function<Lab, MutantRun> runs) {
        MutantRun run = runs.apply(Labs.whole(marking.lab().id()));
        return new MarkedMatrix(marking, new IncrementalMatrix(run.kit(), run, mutants), mutants, runs);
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
        whole.decidePasses(
                CourseMarking.guaranteesOf(marking.graded()),
                mutant -> inCourse(mutant).passes().isEmpty(),
                progress);
        return results.stream().map(this::marked).toList();
    }

    /** Runs the checks that the course's reports name. */
    public MutantRun run() {
        return runs.apply(marking.lab());
    }

    private MutantResult marked(MutantResult result) {
        KnownMutant mutant = result.mutant();
        List<MutantFailures> outcomes = outcomesOf(mutant);
        if (!hasFreeChecks() || result.status() == Status.NOT_COMPILED) {
            return result.marked(inCourse(mutant), result.status(), result.killedBy());
        }
        List<String> killers = new ArrayList<>(marking.killersIn(outcomes.getFirst()));
        outcomes.stream().skip(1).map(marking::killersIn).forEach(killers::retainAll);
        return result.marked(inCourse(mutant), marking.statusOf(outcomes, List.of(mutant.declared())), killers);
    }

    private MutantResult inCourse(KnownMutant mutant) {
        return MutantResult.of(mutant, outcomesOf(mutant), marking.graded());
    }

    /** That mutant with what it gets in the course, with the first seed. Call it after {@link #of(List, Progress)}. */
    public ExplainedMutant explained(ExplainedMutant classic, Progress progress) {
        KnownMutant mutant = classic.result().mutant();
        Supplier<GradeReport> grade = () -> outcomesOf(mutant).getFirst().grade(marking.graded());
        // With full points in the mark's other parts, code below the pass mark may pass.
        whole.decidePasses(
                CourseMarking.guaranteesOf(marking.graded()),
                other -> other.equals(mutant) && grade.get().works(),
                progress);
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

    /** How many of the mutants lose points or the pass, if that is known without a run. */
    public Optional<Score> losingPoints() {
        List<MutantResult> results = mutants.stream()
                .map(this::inCourse)
                .filter(result -> result.status() != Status.NOT_COMPILED)
                .toList();
        List<MutantResult> keeping = results.stream()
                .filter(result -> result.lost().isEmpty() && result.passes().orElse(true))
                .toList();
        boolean isKnown = page.orElse(whole).isComplete()
                && keeping.stream().allMatch(result -> result.passes().isPresent());
        return isKnown && !results.isEmpty()
                ? Optional.of(new Score(results.size() - keeping.size(), results.size()))
                : Optional.empty();
    }
}
