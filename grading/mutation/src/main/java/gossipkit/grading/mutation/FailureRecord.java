package gossipkit.grading.mutation;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KnownMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The committed file with the checks that each mutant of a lab fails with seed 1. A mutant's line has its id, a
 * checksum, its failed checks with their rules, the outcomes of the guarantees that decide the pass, and its first failure. The line becomes stale if it is edited, or if
 * the code of the checks, the mutant or the reference changes, or {@code lab.yaml} apart from texts and points. It
 * survives changes of the grader.
 */
public final class FailureRecord {

    /** The seed of the records in {@code mutants/failures}. */
    public static final long SEED = 1;

    private static final String COMMENT = """
            # The checks that each mutant fails with seed %d, its guarantees, and the first failure of its report.
            # Written by "%s". Do not edit it.
            """;

    private final MutantRun run;
    private final ResultStore store;

    public FailureRecord(Path file, MutantRun run) {
        Lab lab = run.catalogue().lab();
        String command = KitCommand.IN_FILES.line("mutants", "--record", "--lab", lab);
        String checks = Fingerprint.ofChecks(lab, ActiveCourse.owns(lab.id()))
                + hashOfIds(run.catalogue().checks().stream().filter(FailureRecord::covers));
        this.run = run;
        this.store = new ResultStore(file, COMMENT.formatted(SEED, command), checks);
    }

    static String hashOfIds(Stream<CheckInfo> checks) {
        Sha256 hash = new Sha256();
        checks.map(CheckInfo::id).forEach(hash::addPart);
        return hash.hex();
    }

    /** Whether the committed record includes the check. It omits checks that a course adds to a lab of the kit. */
    public static boolean covers(CheckInfo check) {
        return !ActiveCourse.has(check.type()) || ActiveCourse.owns(check.lab().id());
    }

    /** The mutants that have no line, or an outdated one. */
    public List<KnownMutant> missing(List<KnownMutant> mutants) {
        return mutants.stream()
                .filter(mutant -> find(mutant)
                        .filter(found -> found.missing(guarantees()).isEmpty())
                        .isEmpty())
                .toList();
    }

    private List<CheckInfo> guarantees() {
        return CourseMarking.guaranteesOf(run.catalogue());
    }

    /** Grades the mutants that lack a current line and returns their count. Drops unlisted mutants. Can be resumed. */
    public int update(List<KnownMutant> mutants, Progress progress) {
        store.retain(mutants.stream().map(KnownMutant::id).toList());
        List<KnownMutant> missing = missing(mutants);
        MutantQueue queue = new MutantQueue(run, progress);
        missing.stream()
                .filter(mutant -> find(mutant).isEmpty())
                .forEach(mutant ->
                        queue.add(MutantJob.Kind.GRADE, mutant, SEED, List.of(), found -> add(mutant, found)));
        queue.drain();
        missing(missing)
                .forEach(mutant ->
                        queue.add(MutantJob.Kind.EACH_CHECK, mutant, SEED, guarantees(), found -> add(mutant, found)));
        queue.drain();
        return missing.size();
    }

    private void add(KnownMutant mutant, MutantFailures found) {
        store.put(
                mutant.id(),
                run.codeHash(mutant),
                find(mutant).orElse(MutantFailures.NONE).plus(found));
    }

    public Optional<MutantFailures> find(KnownMutant mutant) {
        // Hashing all mutants takes seconds, so skip it if the record is empty or stale as a whole.
        return store.isEmpty() ? Optional.empty() : store.find(mutant.id(), run.codeHash(mutant), MutantFailures.class);
    }

    /** The mutant's line, even if it is stale. */
    Optional<MutantFailures> findEarlier(KnownMutant mutant) {
        return store.findEarlier(mutant.id(), MutantFailures.class);
    }
}
