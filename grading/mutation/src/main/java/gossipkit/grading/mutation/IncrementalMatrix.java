package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.MutantJob.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fills a lab's kill matrix in two steps. {@link #decide} finds one killer for each mutant, which is enough for the
 * score, and {@link #complete} runs the rest. Results in the committed {@link FailureRecord} or the cache are reused.
 */
public final class IncrementalMatrix {

    private final MutantRun run;
    private final List<KnownMutant> mutants;
    private final FailureRecord committed;
    private final EarlierKillers earlierKillers;
    private final List<CheckInfo> courseChecks;
    private final List<Row> rows = new ArrayList<>();

    /** Reads the record and the cache of that kit, and runs nothing. */
    public IncrementalMatrix(KitFolder kit, MutantRun run, List<KnownMutant> mutants) {
        Lab lab = run.catalogue().lab();
        this.run = run;
        this.mutants = mutants;
        this.committed = FailureRecord.committed(kit.failures(lab), run);
        this.earlierKillers = new EarlierKillers(kit, run.catalogue(), committed);
        this.courseChecks = run.catalogue().checks().stream()
                .filter(check -> !FailureRecord.covers(check))
                .toList();
        for (long seed : run.seeds()) {
            FailureRecord cache = FailureRecord.kept(ResultStore.inCache(kit, lab, "mutants " + seed), run, seed);
            mutants.forEach(mutant -> rows.add(new Row(mutant, seed, cache)));
        }
    }

    /**
     * Finds out whether each mutant is killed; the lists of killers may stay incomplete. The checks that killed it
     * before run first, and the others only if it survives those. Meanwhile, this process runs {@code otherWork}.
     */
    public List<MutantResult> decide(Runnable otherWork, Progress progress) {
        MutantQueue queue = new MutantQueue(run, progress);
        rows.stream().filter(Row::isUndecided).forEach(row -> row.queueEarlierKillers(queue));
        queue.drainAfter(otherWork);
        rows.stream().filter(Row::isUndecided).forEach(row -> row.queueRest(queue));
        queue.drain();
        return results();
    }

    public boolean isComplete() {
        return rows.stream().allMatch(row -> row.complete);
    }

    /** Runs whatever is missing. If interrupted, the next command resumes. */
    public List<MutantResult> complete(Progress progress) {
        MutantQueue queue = new MutantQueue(run, progress);
        rows.stream().filter(row -> !row.complete).forEach(row -> row.queueRest(queue));
        queue.drain();
        return results();
    }

    /** Where the result of each mutant with each seed comes from, such as the record or the cache. */
    public List<ResultOrigin> origins() {
        return rows.stream().map(row -> row.origin).toList();
    }

    private List<MutantResult> results() {
        return resultsIn(run.catalogue());
    }

    /** The results so far, with the points that the lab of that catalogue awards. */
    public List<MutantResult> resultsIn(CheckCatalogue catalogue) {
        return mutants.stream()
                .map(mutant -> MutantResult.of(mutant, failuresOf(mutant), catalogue))
                .toList();
    }

    private List<MutantFailures> failuresOf(KnownMutant mutant) {
        return rows.stream()
                .filter(row -> row.mutant.id().equals(mutant.id()))
                .map(row -> row.failuresSoFar)
                .toList();
    }

    /** What is known of one mutant with one seed. */
    private final class Row {

        private final KnownMutant mutant;
        private final long seed;
        private final FailureRecord cache;
        /** The course's own checks for this mutant, which the committed record omits. */
        private final List<CheckInfo> unrecorded;

        private MutantFailures failuresSoFar = MutantFailures.NONE;
        /** Also selects the work left: only the unrecorded checks if RECORD_AND_NOW, or else a whole grade. */
        private ResultOrigin origin = ResultOrigin.NOW;

        private boolean complete;

        Row(KnownMutant mutant, long seed, FailureRecord cache) {
            this.mutant = mutant;
            this.seed = seed;
            this.cache = cache;
            this.unrecorded = courseChecks.stream()
                    .filter(check -> mutant.bonus() || !check.item().bonus())
                    .toList();
            Optional<MutantFailures> recorded = seed == FailureRecord.SEED ? committed.find(mutant) : Optional.empty();
            if (recorded.isPresent() && unrecorded.isEmpty()) {
                completeWith(recorded.get(), ResultOrigin.RECORD);
            } else if (recorded.flatMap(MutantFailures::first).isPresent()) {
                // The record has a failure, so only the course's checks are missing. A recorded survivor needs the full
                // grade of the next branch, since a course's check may be its first failure.
                failuresSoFar = recorded.get();
                origin = ResultOrigin.RECORD_AND_NOW;
                cache.find(mutant, unrecorded).ifPresent(found -> addToRecorded(found, ResultOrigin.RECORD_AND_CACHE));
            } else {
                cache.find(mutant).ifPresent(found -> completeWith(found, ResultOrigin.CACHE));
            }
        }

        boolean isUndecided() {
            return !complete && failuresSoFar.killers().isEmpty();
        }

        void queueEarlierKillers(MutantQueue queue) {
            // A course's checks are usually written for the mutants that have survived so far.
            List<CheckInfo> killers = Stream.concat(earlierKillers.of(mutant).stream(), unrecorded.stream())
                    .distinct()
                    .toList();
            if (killers.isEmpty() || origin == ResultOrigin.RECORD_AND_NOW) {
                queueRest(queue);
            } else {
                queue.add(Kind.FIRST_KILLER, mutant, seed, killers, found -> failuresSoFar = found);
            }
        }

        void queueRest(MutantQueue queue) {
            if (origin == ResultOrigin.RECORD_AND_NOW) {
                queue.add(Kind.EACH_CHECK, mutant, seed, unrecorded, found -> {
                    cache.put(mutant, unrecorded, found);
                    addToRecorded(found, origin);
                });
            } else {
                queue.add(Kind.GRADE, mutant, seed, List.of(), found -> {
                    cache.put(mutant, found);
                    earlierKillers.remember(mutant, found);
                    completeWith(found, origin);
                });
            }
        }

        private void addToRecorded(MutantFailures found, ResultOrigin from) {
            completeWith(failuresSoFar.plus(found, run.catalogue()), from);
        }

        private void completeWith(MutantFailures found, ResultOrigin from) {
            failuresSoFar = found;
            origin = from;
            complete = true;
        }
    }
}
