package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Makes the report of a lab. It grades only what is neither in the lab's committed record nor in the cache. */
public final class LabReports {

    private final KitFolder kit;
    private final KnownMutants mutants;

    /** @throws gossipkit.grading.core.base.UsageError if the kit has no mutants */
    public LabReports(KitFolder kit) {
        this.kit = kit;
        this.mutants = new KnownMutants(kit);
        mutants.module();
    }

    /** @param progress told about each mutant that is done */
    public InstructorReport of(Lab lab, MutantRun run, PitFindings pit, Progress progress) {
        SubjectSources reference = PitTarget.reference(lab, kit).sources();
        KillMatrix matrix = matrix(reference, KnownMutants.of(lab, mutants.list()), run, progress);
        return InstructorReport.of(matrix, pit, reference, mutants);
    }

    KillMatrix matrix(SubjectSources reference, List<KnownMutant> known, MutantRun run, Progress progress) {
        Lab lab = reference.lab();
        List<Function<KnownMutant, MutantFailures>> bySeed = new ArrayList<>();
        FailureRecord committed = FailureRecord.committed(kit.failures(lab), run);
        boolean hasAllChecks = run.catalogue().checks().stream().allMatch(FailureRecord::covers);
        for (long seed : run.seeds()) {
            FailureRecord cached = FailureRecord.kept(ResultStore.inCache(kit, lab, "mutants " + seed), run, seed);
            bySeed.add(
                    seed == FailureRecord.SEED && hasAllChecks
                            ? mutant -> committed.find(mutant).orElseGet(() -> cached.get(mutant))
                            : cached::get);
        }
        Function<KnownMutant, List<MutantFailures>> failures =
                mutant -> bySeed.stream().map(record -> record.apply(mutant)).toList();
        return run.matrix(grade(reference, run), run.results(known, failures, progress));
    }

    /** A report holds points, texts of the card and line numbers, so this one depends on more than a mutant's line. */
    private GradeReport grade(SubjectSources reference, MutantRun run) {
        Path file = ResultStore.inCache(kit, reference.lab(), "grade of the reference");
        ResultStore store = new ResultStore(
                file, "", Fingerprint.ofSuite(reference.lab().id(), true) + Fingerprint.of(reference.lab()));
        return store.get("seeds " + run.seeds(), reference.files().toString(), GradeReport.class, run::reference);
    }
}
