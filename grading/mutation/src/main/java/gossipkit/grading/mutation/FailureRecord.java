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
 * What the mutants of a lab fail with one seed, in a {@link ResultStore}. Each mutant has a line: its id, a checksum, its
 * failed checks with their rules, and its first failure. The checksum covers the line, the code of checks, mutant and
 * reference, and {@code lab.yaml} except texts and points. A change of these makes the line stale.
 */
public final class FailureRecord {

    /** The seed of the records in {@code mutants/failures}. */
    public static final long SEED = 1;

    private static final int SUBSET_DIGITS = 12;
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

    /**
     * The record that is committed with the lab. Its hash leaves the grader out, or each change of that would outdate
     * it.
     */
    public static FailureRecord committed(Path file, MutantRun run) {
        Lab lab = run.catalogue().lab();
        String command = KitCommand.IN_FILES.line("mutants", "--record", "--lab", lab);
        String checks = Fingerprint.ofChecks(lab, ActiveCourse.owns(lab.id()))
                + ids(run.catalogue().checks().stream().filter(FailureRecord::covers));
        return new FailureRecord(run, SEED, new ResultStore(file, COMMENT.formatted(SEED, command), checks));
    }

    /** A record in the cache or in the folder of a batch, for what the committed one lacks. Its hash covers the grader. */
    public static FailureRecord kept(Path file, MutantRun run, long seed) {
        String checks = Fingerprint.of(run.catalogue().lab()) + ids(run.catalogue().checks().stream());
        return new FailureRecord(run, seed, new ResultStore(file, "", checks));
    }

    private static String ids(Stream<CheckInfo> checks) {
        Sha256 hash = new Sha256();
        checks.map(CheckInfo::id).forEach(hash::addPart);
        return hash.hex();
    }

    /** The committed record of a kit's lab is the same for all courses: it has none of the checks that they add. */
    public static boolean covers(CheckInfo check) {
        return !ActiveCourse.has(check.type()) || ActiveCourse.owns(check.lab().id());
    }

    /** Those of the mutants that have no line, or an outdated one. */
    public List<KnownMutant> missing(List<KnownMutant> mutants) {
        return mutants.stream().filter(mutant -> find(mutant).isEmpty()).toList();
    }

    /**
     * Grades the missing ones, and drops the lines of all but these mutants. If interrupted, the next call resumes.
     *
     * @return how many it has graded
     */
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
        // Hashing all mutants takes seconds, which a stale record is not worth.
        return store.isEmpty() ? Optional.empty() : store.find(mutant.id(), run.codeHash(mutant), MutantFailures.class);
    }

    /** What those checks alone have found. */
    Optional<MutantFailures> find(KnownMutant mutant, List<CheckInfo> some) {
        return store.find(id(mutant, some), run.codeHash(mutant), MutantFailures.class);
    }

    /** The mutant's line, even if it is stale. */
    Optional<MutantFailures> findEarlier(KnownMutant mutant) {
        return store.findEarlier(mutant.id(), MutantFailures.class);
    }

    void put(KnownMutant mutant, MutantFailures found) {
        store.put(mutant.id(), run.codeHash(mutant), found);
    }

    void put(KnownMutant mutant, List<CheckInfo> some, MutantFailures found) {
        store.put(id(mutant, some), run.codeHash(mutant), found);
    }

    private static String id(KnownMutant mutant, List<CheckInfo> some) {
        return mutant.id() + "/" + ids(some.stream()).substring(0, SUBSET_DIGITS);
    }

    /** What the mutant fails. Grades the mutant if the record lacks it. */
    public MutantFailures get(KnownMutant mutant) {
        return store.get(
                mutant.id(),
                run.codeHash(mutant),
                MutantFailures.class,
                () -> run.grade(mutant, List.of(seed)).get(0));
    }

    /** The ids of the checks that it fails. Grades it if it is missing. */
    public List<String> failed(KnownMutant mutant) {
        return get(mutant).failed();
    }

    /** Which of those checks the mutant fails. Only these are run. */
    public List<String> failed(KnownMutant mutant, List<CheckInfo> some) {
        return of(mutant, some).failed();
    }

    MutantFailures of(KnownMutant mutant, List<CheckInfo> some) {
        return store.get(
                id(mutant, some), run.codeHash(mutant), MutantFailures.class, () -> run.check(mutant, some, seed));
    }
}
