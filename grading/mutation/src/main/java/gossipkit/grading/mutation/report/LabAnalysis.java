package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.mutation.ClassicMutants;
import gossipkit.grading.mutation.CourseMarking;
import gossipkit.grading.mutation.ExplainedMutant;
import gossipkit.grading.mutation.IncrementalMatrix;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MarkedMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.mutation.MutantVerdict;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.ResultOrigin;
import gossipkit.grading.mutation.ResultStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Computes one lab's mutation report in two steps, the score first. It reuses recorded and cached results. */
public final class LabAnalysis {

    private final KitFolder kit;
    private final SubjectSources reference;
    private final Lab lab;
    private final List<KnownMutant> mutants;
    private final MutantRun run;
    private final IncrementalMatrix killMatrix;
    private Optional<MarkedMatrix> marking = Optional.empty();
    private ResultWithOrigin<GradeReport> referenceGrade;

    private record ResultWithOrigin<T>(T result, ResultOrigin origin) {}

    public LabAnalysis(KitFolder kit, SubjectSources reference, List<KnownMutant> mutants, MutantRun run) {
        this.kit = kit;
        this.reference = reference;
        this.lab = reference.lab();
        this.mutants = mutants;
        this.run = run;
        this.killMatrix = new IncrementalMatrix(kit, run, mutants);
    }

    /** From now on, the results are those of that marking. {@code runs} gives the run of a lab's checks. */
    public void add(CourseMarking ofCourse, Function<Lab, MutantRun> runs) {
        marking = Optional.of(new MarkedMatrix(ofCourse, killMatrix, mutants, runs));
    }

    public Lab lab() {
        return lab;
    }

    public CheckCatalogue checks() {
        return run.catalogue();
    }

    /** Runs only what the score needs. That includes the reference: a check failing there would kill every mutant. */
    public WrittenScore score(Progress progress) {
        if (marking.filter(MarkedMatrix::hasFreeChecks).isPresent()) {
            // A mutant's first killer may cost nothing.
            return new WrittenScore(completeMatrix(progress));
        }
        List<MutantResult> decided = List.of();
        try {
            decided = killMatrix.decide(this::gradeReference, progress);
        } catch (GraderFault fault) {
            // Ignore the fault only if the reference fails a check too. The result then names that check instead of
            // giving a score.
            if (referenceGrade == null || hasScore()) {
                throw fault;
            }
        }
        return new WrittenScore(run.matrix(referenceGrade.result(), decided));
    }

    /** Whether the reference passes all checks. Otherwise neither the matrix nor PIT is worth running. */
    public boolean hasScore() {
        gradeReference();
        return referenceGrade.result().allFailures().isEmpty();
    }

    /**
     * Whether {@link #report} has nothing slow left to run. It takes the classic mutants' {@link MutantVerdict}s to be
     * cached if the reference's grade was, since an edit of the checks or the reference invalidates both.
     */
    public boolean isComplete() {
        return !hasScore() || killMatrix.isComplete() && referenceGrade.origin() == ResultOrigin.CACHE;
    }

    /** Builds the report, after running each check that has no result yet on a written mutant. */
    public InstructorReport report(PitFindings found, Progress progress) {
        PitFindings pit = hasScore() ? found : new PitFindings(PitOutcome.missing("reference", false), List.of());
        KillMatrix matrix = completeMatrix(progress);
        MutantRun shown = shownRun();
        ResultStore verdicts = reportCache("classic mutants", shown);
        List<ExplainedMutant> classics = new ArrayList<>();
        List<ResultOrigin> classicOrigins = new ArrayList<>();
        for (MutantResult result : ClassicMutants.among(matrix.compiled(), lab)) {
            String inputs = run.files(result.mutant()) + " " + run.seeds() + ClassicMutants.killerOf(result);
            ResultWithOrigin<MutantVerdict> verdict =
                    findOrRun(verdicts, result.mutant().id(), inputs, MutantVerdict.class, () -> shown.verdict(result));
            ExplainedMutant classic = new ExplainedMutant(result, verdict.result());
            classics.add(
                    marking.map(course -> course.explained(classic, progress)).orElse(classic));
            classicOrigins.add(verdict.origin());
        }

        Map<String, Difference> differences = new TreeMap<>();
        mutants.forEach(mutant -> differences.put(mutant.id(), Difference.of(reference.files(), run.files(mutant))));
        ReportProvenance provenance = new ReportProvenance(
                killMatrix.origins(),
                classicOrigins,
                referenceGrade.origin(),
                ResultStore.cache(kit).resolve(lab.id()));
        return new InstructorReport(
                matrix, differences, classics, provenance, pit, reference.files(), Optional.empty(), Optional.empty());
    }

    private KillMatrix completeMatrix(Progress progress) {
        if (!hasScore()) {
            return run.matrix(referenceGrade.result(), List.of());
        } else if (marking.isEmpty()) {
            return run.matrix(referenceGrade.result(), killMatrix.completeWithPasses(progress));
        }
        List<MutantResult> results = killMatrix.complete(progress);
        return run.matrix(referenceGrade.result(), results)
                .marked(gradeOfReference(shownRun()).result(), marking.get().of(results, progress));
    }

    /** Runs the checks that the report names. */
    private MutantRun shownRun() {
        return marking.filter(MarkedMatrix::hasFreeChecks)
                .map(MarkedMatrix::run)
                .orElse(run);
    }

    private void gradeReference() {
        if (referenceGrade == null) {
            referenceGrade = gradeOfReference(run);
        }
    }

    private ResultWithOrigin<GradeReport> gradeOfReference(MutantRun checks) {
        return findOrRun(
                reportCache(checks == run ? "grade of the reference" : "grade of the reference in the course", checks),
                "seeds " + run.seeds(),
                reference.files().toString(),
                GradeReport.class,
                checks::reference);
    }

    /**
     * A cache for whole reports. They hold points and texts of {@code lab.yaml}, so a change of those invalidates this
     * cache, although the kill matrix stays valid.
     */
    private ResultStore reportCache(String name, MutantRun checks) {
        Lab marked = checks.catalogue().lab();
        return new ResultStore(
                ResultStore.inCache(kit, marked, name),
                "",
                Fingerprint.ofSuite(lab.id(), true) + Fingerprint.of(marked));
    }

    private static <T extends Record> ResultWithOrigin<T> findOrRun(
            ResultStore store, String id, String code, Class<T> type, Supplier<T> running) {
        return store.find(id, code, type)
                .map(result -> new ResultWithOrigin<>(result, ResultOrigin.CACHE))
                .orElseGet(() -> new ResultWithOrigin<>(store.get(id, code, type, running), ResultOrigin.NOW));
    }
}
