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
 * Stores which checks each mutant of a lab fails with one seed, so that mutants need not be graded again. Each mutant
 * has a line in a {@link ResultStore}: its id, a checksum, its failed checks with their rules, and its first failure.
 * The line becomes stale if it is edited, or if the code of the checks, the mutant or the reference changes, or
 * {@code lab.yaml} apart from texts and points.
 */
public final class FailureRecord {

    /** The seed of the records in {@code mutants/failures}. */
    public static final long SEED = 1;

    private static final int SUBSET_HASH_DIGITS = 12;
    private static final String COMMENT = """
            # The checks that each mutant fails with seed %d, and the first failure of its report.
            # Written by "%s". Do not edit it.
            """;

    private final MutantRun run;
    private final long seed;
    private final ResultStore store;

    private FailureRecord(MutantRun run, long seed, ResultStore store) {
        this.run = run;
        this.seed = seed;
        this.store = store;
    }

    /** The record committed with the lab. Its hash omits the grader, so that it survives changes to the grader. */
    public static FailureRecord committed(Path file, MutantRun run) {
        Lab lab = run.catalogue().lab();
        String command = KitCommand.IN_FILES.line("mutants", "--record", "--lab", lab);
        String checks = Fingerprint.ofChecks(lab, ActiveCourse.owns(lab.id()))
                + hashOfIds(run.catalogue().checks().stream().filter(FailureRecord::covers));
        return new FailureRecord(run, SEED, new ResultStore(file, COMMENT.formatted(SEED, command), checks));
    }

    /** A record in the cache or a batch's folder, for results that are not committed. Its hash covers the grader. */
    public static FailureRecord kept(Path file, MutantRun run, long seed) {
        String checks = Fingerprint.of(run.catalogue().lab()) + hashOfIds(run.catalogue().checks().stream());
        return new FailureRecord(run, seed, new ResultStore(file, "", checks));
    }

    private static String hashOfIds(Stream<CheckInfo> checks) {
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
        return mutants.stream().filter(mutant -> find(mutant).isEmpty()).toList();
    }

    /** Grades the mutants that lack a current line and returns their count. Drops unlisted mutants. Can be resumed. */
    public int update(List<KnownMutant> mutants, Progress progress) {
        store.retain(mutants.stream().map(KnownMutant::id).toList());
        List<KnownMutant> missing = missing(mutants);
        MutantQueue queue = new MutantQueue(run, progress);
        missing.forEach(
                mutant -> queue.add(MutantJob.Kind.GRADE, mutant, seed, List.of(), found -> put(mutant, found)));
        queue.drain();
        return missing.size();
    }

    public Optional<MutantFailures> find(KnownMutant mutant) {
        // Hashing all mutants takes seconds, so skip it if the record is empty or stale as a whole.
        return store.isEmpty() ? Optional.empty() : store.find(mutant.id(), run.codeHash(mutant), MutantFailures.class);
    }

    /** The stored result of running only the given checks on the mutant. */
    Optional<MutantFailures> find(KnownMutant mutant, List<CheckInfo> subset) {
        return store.find(id(mutant, subset), run.codeHash(mutant), MutantFailures.class);
    }

    /** The mutant's line, even if it is stale. */
    Optional<MutantFailures> findEarlier(KnownMutant mutant) {
        return store.findEarlier(mutant.id(), MutantFailures.class);
    }

    void put(KnownMutant mutant, MutantFailures found) {
        store.put(mutant.id(), run.codeHash(mutant), found);
    }

    void put(KnownMutant mutant, List<CheckInfo> subset, MutantFailures found) {
        store.put(id(mutant, subset), run.codeHash(mutant), found);
    }

    private static String id(KnownMutant mutant, List<CheckInfo> subset) {
        return mutant.id() + "/" + hashOfIds(subset.stream()).substring(0, SUBSET_HASH_DIGITS);
    }

    /** What the mutant fails. Grades the mutant if the record lacks it. */
    public MutantFailures get(KnownMutant mutant) {
        return store.get(
                mutant.id(),
                run.codeHash(mutant),
                MutantFailures.class,
                () -> run.grade(mutant, List.of(seed)).get(0));
    }

    /** The ids of the checks that the mutant fails. Grades the mutant if the record lacks it. */
    public List<String> failed(KnownMutant mutant) {
        return get(mutant).failed();
    }

    /** The ids of the checks in the subset that the mutant fails. No other check is run. */
    public List<String> failed(KnownMutant mutant, List<CheckInfo> subset) {
        return of(mutant, subset).failed();
    }

    /** The result of running only the given checks on the mutant. Runs them if the record lacks it. */
    MutantFailures of(KnownMutant mutant, List<CheckInfo> subset) {
        return store.get(
                id(mutant, subset), run.codeHash(mutant), MutantFailures.class, () -> run.check(mutant, subset, seed));
    }
}
