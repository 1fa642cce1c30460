package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.Worker;
import gossipkit.grading.core.process.WorkerPool;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.MutantWorker.Answer;
import gossipkit.grading.mutation.MutantWorker.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Runs checks on written mutants or on PIT's, with one process for each core, since jqwik cannot run two suites in one
 * JVM. For written mutants, this process is one of them. The others are {@link MutantWorker}s.
 */
final class MutantQueue {

    /** For fewer jobs, a worker's start costs more than it saves. */
    private static final int JOBS_PER_WORKER_MIN = 8;

    private final KitFolder kit;
    private final Optional<MutantRun> localRun;
    private final Progress progress;
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();
    private int mutantsAdded;
    private int mutantsDone;

    /** A job. {@code result} takes a worker's answer. {@code locally} runs the job here; empty for PIT's mutants. */
    private record Entry(Request request, Consumer<Answer> result, Optional<Runnable> locally) {}

    /** A queue for the written mutants of that run. */
    MutantQueue(MutantRun run, Progress progress) {
        this(run.kit(), Optional.of(run), progress);
    }

    private MutantQueue(KitFolder kit, Optional<MutantRun> localRun, Progress progress) {
        this.kit = kit;
        this.localRun = localRun;
        this.progress = progress;
    }

    /** A queue for PIT's mutants. They never run in this process, since they may fill the heap or hang. */
    static MutantQueue withWorkersOnly(KitFolder kit, Progress progress) {
        return new MutantQueue(kit, Optional.empty(), progress);
    }

    /** @param result is called by one thread at a time */
    void add(
            MutantJob.Kind kind,
            KnownMutant mutant,
            long seed,
            List<CheckInfo> checks,
            Consumer<MutantFailures> result) {
        MutantRun run = localRun.orElseThrow();
        MutantJob job = MutantJob.of(run, kind, mutant, seed, checks);
        waiting.add(new Entry(
                new Request(Optional.of(job), Optional.empty()),
                answer -> result.accept(answer.written().orElseThrow()),
                Optional.of(() -> deliver(result, job.runWith(run, mutant)))));
        mutantsAdded++;
    }

    /** @param result is called by one thread at a time */
    void add(PitJob job, Consumer<List<PitMutation>> result) {
        queueRemainingMutants(job, new ArrayList<>(), result);
        mutantsAdded += job.size();
    }

    /** A mutant that hangs ends its worker, so the mutants after it become a new job. */
    private void queueRemainingMutants(PitJob job, List<PitMutation> found, Consumer<List<PitMutation>> result) {
        Consumer<Answer> collect = answer -> {
            PitRun.Stretch stretch = answer.pit().orElseThrow();
            found.addAll(stretch.mutations());
            if (stretch.hung()) {
                queueRemainingMutants(job, found, result);
            } else {
                result.accept(found);
            }
        };
        waiting.add(new Entry(
                new Request(Optional.empty(), Optional.of(job.skip(found.size()))), collect, Optional.empty()));
    }

    void drain() {
        drainAfter(() -> {});
    }

    /** Starts the workers, runs {@code otherWork} in this process, and then helps with the remaining jobs. */
    void drainAfter(Runnable otherWork) {
        int cores = Runtime.getRuntime().availableProcessors();
        int workers = localRun.map(run -> workerCountFor(run, cores)).orElse(cores);
        try (WorkerPool pool =
                new WorkerPool((number, folder) -> MutantWorker.program(kit, folder), workers, () -> {})) {
            List<Runnable> threads = new ArrayList<>(Collections.nCopies(workers, () -> feedWorker(pool)));
            threads.add(() -> {
                otherWork.run();
                workLocally();
            });
            WorkerPool.inParallel(threads.size(), threads, Runnable::run);
        }
        workLocally();
    }

    /** The number of workers to start: 0 for a custom set of checks, since a worker loads the lab's own checks. */
    private int workerCountFor(MutantRun run, int cores) {
        int useful = Math.min(cores - 1, waiting.size() / JOBS_PER_WORKER_MIN);
        CheckCatalogue used = run.catalogue();
        return useful > 0
                        && used.checks()
                                .equals(CheckCatalogue.of(Labs.whole(used.lab().id()))
                                        .checks())
                ? useful
                : 0;
    }

    private void workLocally() {
        if (localRun.isPresent()) {
            for (Entry next = waiting.poll(); next != null; next = waiting.poll()) {
                next.locally().orElseThrow().run();
                mutantDone();
            }
        }
    }

    private void feedWorker(WorkerPool pool) {
        for (Entry next = waiting.poll(); next != null; next = waiting.poll()) {
            Answer answer = ask(pool, next.request());
            if (answer.problem().isEmpty()) {
                deliver(next.result(), answer);
            } else if (next.locally().isPresent()) {
                // Stop using this worker, and put the job back. If it fails in each worker, this process runs it in the
                // end, and the user sees the original exception.
                waiting.add(next);
                return;
            } else {
                PitJob job = next.request().pit().orElseThrow();
                throw PitJob.failure(job.name(), job.lab(), answer.problem().get());
            }
        }
    }

    private Answer ask(WorkerPool pool, Request request) {
        try {
            return pool.withWorker(worker -> {
                worker.send(request);
                Answer answer = worker.receive(Answer.class);
                while (answer.equals(Answer.MUTANT_DONE)) {
                    mutantDone();
                    answer = worker.receive(Answer.class);
                }
                if (answer.problem().isPresent()
                        || answer.pit().filter(PitRun.Stretch::hung).isPresent()) {
                    worker.kill();
                }
                return answer;
            });
        } catch (Worker.Died died) {
            return Answer.failed("its process " + died.getMessage() + "; the machine may be out of memory");
        }
    }

    private synchronized <T> void deliver(Consumer<T> result, T found) {
        result.accept(found);
    }

    private synchronized void mutantDone() {
        mutantsDone++;
        progress.ended(mutantsDone, mutantsAdded);
    }
}
