package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Makes the report of a lab. It grades only what is neither in the lab's committed record nor in the cache. */
public final class LabReports {

    private final KitFolder kit;
    private final KnownMutants mutants;

    private record Found<T>(T result, Origin origin) {}

    /** @throws gossipkit.grading.core.base.UsageError if the kit has no mutants */
    public LabReports(KitFolder kit) {
        this.kit = kit;
        this.mutants = new KnownMutants(kit);
        mutants.module();
    }

    /** @param progress told about each mutant that is done */
    public InstructorReport of(Lab lab, MutantRun run, PitFindings pit, Progress progress) {
        return of(PitTarget.reference(lab, kit).sources(), KnownMutants.of(lab, mutants.list()), run, pit, progress);
    }

    InstructorReport of(
            SubjectSources reference, List<KnownMutant> known, MutantRun run, PitFindings pit, Progress progress) {
        Lab lab = reference.lab();
        Found<GradeReport> grade = cached(
                reports(lab, "grade of the reference"),
                "seeds " + run.seeds(),
                reference.files().toString(),
                GradeReport.class,
                run::reference);
        List<Origin> ofMutants = new ArrayList<>();
        KillMatrix matrix = run.matrix(grade.result(), run.results(known, failures(run, ofMutants::add), progress));

        ResultStore verdicts = reports(lab, "classic mutants");
        List<ExplainedMutant> classics = new ArrayList<>();
        List<Origin> ofClassics = new ArrayList<>();
        for (MutantResult result : ClassicMutants.among(matrix.mutants(), lab)) {
            String inputs = run.files(result.mutant()) + " " + run.seeds() + ClassicMutants.killerOf(result);
            Found<MutantVerdict> verdict =
                    cached(verdicts, result.mutant().id(), inputs, MutantVerdict.class, () -> run.verdict(result));
            classics.add(new ExplainedMutant(result, verdict.result()));
            ofClassics.add(verdict.origin());
        }

        Map<String, Difference> differences = new TreeMap<>();
        known.forEach(mutant -> differences.put(mutant.id(), Difference.of(reference.files(), run.files(mutant))));
        Provenance provenance = new Provenance(
                ofMutants, ofClassics, grade.origin(), ResultStore.cache(kit).resolve(lab.id()));
        return new InstructorReport(
                matrix, differences, classics, provenance, pit, reference.files(), Optional.empty(), Optional.empty());
    }

    /** Gives a mutant's failures for each seed, and tells where each comes from. */
    private Function<KnownMutant, List<MutantFailures>> failures(MutantRun run, Consumer<Origin> origins) {
        Lab lab = run.catalogue().lab();
        List<Function<KnownMutant, MutantFailures>> bySeed = new ArrayList<>();
        FailureRecord committed = FailureRecord.committed(kit.failures(lab), run);
        boolean hasAllChecks = run.catalogue().checks().stream().allMatch(FailureRecord::covers);
        for (long seed : run.seeds()) {
            FailureRecord cached = FailureRecord.kept(ResultStore.inCache(kit, lab, "mutants " + seed), run, seed);
            bySeed.add(mutant -> {
                if (seed == FailureRecord.SEED
                        && hasAllChecks
                        && committed.find(mutant).isPresent()) {
                    origins.accept(Origin.RECORD);
                    return committed.get(mutant);
                }
                origins.accept(cached.find(mutant).isPresent() ? Origin.CACHE : Origin.NOW);
                return cached.get(mutant);
            });
        }
        return mutant -> bySeed.stream().map(record -> record.apply(mutant)).toList();
    }

    /** A report holds points, texts of the card and line numbers, so it depends on more than a mutant's line. */
    private ResultStore reports(Lab lab, String name) {
        return new ResultStore(
                ResultStore.inCache(kit, lab, name), "", Fingerprint.ofSuite(lab.id(), true) + Fingerprint.of(lab));
    }

    private static <T extends Record> Found<T> cached(
            ResultStore store, String id, String code, Class<T> type, Supplier<T> running) {
        return store.find(id, code, type)
                .map(result -> new Found<>(result, Origin.CACHE))
                .orElseGet(() -> new Found<>(store.get(id, code, type, running), Origin.NOW));
    }
}
