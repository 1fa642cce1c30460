package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.MutantJob.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Fills a lab's kill matrix in two steps. {@link #decide} finds one killer for each mutant, which is enough for the
 * score, and {@link #complete} runs the rest. Results in the committed {@link FailureRecord} or the {@link OutcomeStore} are
 * reused.
 */
public final class IncrementalMatrix {

    private final MutantRun run;
    private final List<KnownMutant> mutants;
    private final FailureRecord committed;
    private final List<Row> rows = new ArrayList<>();

    /** Reads the record and the cache of that kit, and runs nothing. */
    public IncrementalMatrix(KitFolder kit, MutantRun run, List<KnownMutant> mutants) {
        Lab lab = run.catalogue().lab();
        this.run = run;
        this.mutants = mutants;
        this.committed = new FailureRecord(kit.failures(lab), run);
        for (long seed : run.seeds()) {
            OutcomeStore store = new OutcomeStore(ResultStore.inCache(kit, lab, "mutants " + seed), run, seed);
            mutants.forEach(mutant -> rows.add(new Row(mutant, seed, store)));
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
        return rows.stream().allMatch(Row::isComplete);
    }

    /** Runs whatever is missing. If interrupted, the next command resumes. */
    public List<MutantResult> complete(Progress progress) {
        MutantQueue queue = new MutantQueue(run, progress);
        rows.stream().filter(row -> !row.isComplete()).forEach(row -> row.queueRest(queue));
        queue.drain();
        return results();
    }

    /** As {@link #complete}, and then runs the guarantees on each mutant whose pass depends on them. */
    public List<MutantResult> completeWithPasses(Progress progress) {
        Set<KnownMutant> open = complete(progress).stream()
                .filter(result -> result.passes().isEmpty())
                .map(MutantResult::mutant)
                .collect(Collectors.toSet());
        decidePasses(CourseMarking.guaranteesOf(run.catalogue()), open::contains, progress);
        return results();
    }

    /** Runs those guarantees on each mutant that needs them, with each seed. */
    void runGuarantees(List<CheckInfo> guarantees, Predicate<KnownMutant> needsThem, Progress progress) {
        runOn(row -> needsThem.test(row.mutant), guarantees, progress);
    }

    /** As {@link #runGuarantees}, but only with the first seed, whose verdict a report shows. */
    void decidePasses(List<CheckInfo> guarantees, Predicate<KnownMutant> needsThem, Progress progress) {
        long first = run.seeds().getFirst();
        runOn(row -> row.seed == first && needsThem.test(row.mutant), guarantees, progress);
    }

    private void runOn(Predicate<Row> chosen, List<CheckInfo> checks, Progress progress) {
        MutantQueue queue = new MutantQueue(run, progress);
        rows.stream().filter(chosen).forEach(row -> row.queue(queue, Kind.EACH_CHECK, row.known.missing(checks)));
        queue.drain();
    }

    /** Where the result of each mutant with each seed comes from, such as the record or the cache. */
    public List<ResultOrigin> origins() {
        return rows.stream().map(Row::origin).toList();
    }

    private List<MutantResult> results() {
        return mutants.stream()
                .map(mutant -> MutantResult.of(mutant, outcomesOf(mutant), run.catalogue()))
                .toList();
    }

    /** What is known of the mutant with each seed; nothing if it is not in this matrix. */
    List<MutantFailures> outcomesOf(KnownMutant mutant) {
        return rows.stream()
                .filter(row -> row.mutant.id().equals(mutant.id()))
                .map(row -> row.firstKill.plus(row.known))
                .toList();
    }

    /** The number of tries estimates a check's cost. A measured time would make the order depend on the load. */
    private static int tries(CheckInfo check) {
        return AnnotationSupport.findAnnotation(check.method(), Property.class)
                .map(property -> property.tries() == Property.TRIES_NOT_SET ? Integer.MAX_VALUE : property.tries())
                .orElse(1);
    }

    /** What is known of one mutant with one seed. */
    private final class Row {
        private final KnownMutant mutant;
        private final long seed;
        private final OutcomeStore store;
        private final List<CheckInfo> checks;
        private final List<CheckInfo> ofCourse;
        private final Optional<MutantFailures> recorded;
        private MutantFailures known;
        private boolean hasRun;

        /** From a run that ended at its first killer. It names no rule, so it is not stored. */
        private MutantFailures firstKill = MutantFailures.NONE;

        Row(KnownMutant mutant, long seed, OutcomeStore store) {
            this.mutant = mutant;
            this.seed = seed;
            this.store = store;
            checks = mutant.bonus() ? run.catalogue().checks() : run.catalogue().base();
            ofCourse = checks.stream()
                    .filter(check -> !FailureRecord.covers(check))
                    .toList();
            // A recorded survivor needs a whole grade, since a course's check may be its first failure.
            recorded = (seed == FailureRecord.SEED ? committed.find(mutant) : Optional.<MutantFailures>empty())
                    .filter(found -> ofCourse.isEmpty() || found.first().isPresent())
                    .map(found -> found.after(
                            checks.stream().filter(FailureRecord::covers).toList()));
            known = recorded.orElse(MutantFailures.NONE).plus(store.known(mutant));
        }

        boolean isComplete() {
            return known.missing(checks).isEmpty();
        }

        boolean isUndecided() {
            return !isComplete() && firstKill.plus(known).killers().isEmpty();
        }

        /** A course's checks are usually written for the mutants that have survived so far. */
        void queueEarlierKillers(MutantQueue queue) {
            List<String> earlier = store.earlier(mutant)
                    .or(() -> committed.findEarlier(mutant))
                    .map(MutantFailures::killers)
                    .orElse(List.of());
            Stream<CheckInfo> cheapestFirst = checks.stream()
                    .filter(check -> earlier.contains(check.id()))
                    .sorted(Comparator.comparingInt(IncrementalMatrix::tries));
            List<CheckInfo> killers =
                    Stream.concat(cheapestFirst, ofCourse.stream()).distinct().toList();
            if (killers.isEmpty()) {
                queueRest(queue);
            } else {
                queue.add(Kind.FIRST_KILLER, mutant, seed, killers, found -> firstKill = found);
            }
        }

        void queueRest(MutantQueue queue) {
            if (recorded.isPresent()) {
                queue(queue, Kind.EACH_CHECK, known.missing(checks));
            } else {
                queue(queue, Kind.GRADE, checks);
            }
        }

        void queue(MutantQueue queue, Kind kind, List<CheckInfo> wanted) {
            if (!wanted.isEmpty()) {
                queue.add(kind, mutant, seed, wanted, found -> {
                    store.add(mutant, found.after(wanted));
                    known = known.plus(found.after(wanted));
                    hasRun |= !wanted.get(0).isGuarantee();
                });
            }
        }

        ResultOrigin origin() {
            boolean isNow = hasRun || !isComplete();
            if (recorded.isEmpty()) {
                return isNow ? ResultOrigin.NOW : ResultOrigin.CACHE;
            } else if (ofCourse.isEmpty()) {
                return ResultOrigin.RECORD;
            }
            return isNow ? ResultOrigin.RECORD_AND_NOW : ResultOrigin.RECORD_AND_CACHE;
        }
    }
}
