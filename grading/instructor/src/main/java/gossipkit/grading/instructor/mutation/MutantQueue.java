package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.Worker;
import gossipkit.grading.core.process.WorkerPool;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Runs checks on mutants with all cores: in this process, and in a {@link MutantWorker} for each further core, since
 * jqwik cannot run two suites in one JVM.
 */
final class MutantQueue {

    /** For fewer jobs, a worker's start costs more than it saves. */
    private static final int JOBS_PER_WORKER_MIN = 8;

    private final MutantRun run;
    private final Progress progress;
    private final Queue<Entry> waiting = new ConcurrentLinkedQueue<>();
    private int added;
    private int done;

    private record Entry(KnownMutant mutant, MutantJob job, Consumer<MutantFailures> result) {}

    MutantQueue(MutantRun run, Progress progress) {
        this.run = run;
        this.progress = progress;
    }

    /** @param result is called by one thread at a time */
    void add(
            MutantJob.Kind kind,
            KnownMutant mutant,
            long seed,
            List<CheckInfo> checks,
            Consumer<MutantFailures> result) {
        waiting.add(new Entry(mutant, MutantJob.of(kind, mutant, seed, checks), result));
        added++;
    }

    /** Runs all jobs that are waiting. */
    void drain() {
        drainAfter(() -> {});
    }

    /** Lets the workers begin while this process does other work. It then joins them. */
    void drainAfter(Runnable otherWork) {
        Lab lab = run.catalogue().lab();
        int workers = workerCount(lab);
        try (WorkerPool pool = new WorkerPool(
                (number, folder) -> WorkerProgram.of(
                        MutantWorker.class, folder, run.kit(), lab.id(), Boolean.toString(run.explains())),
                workers,
                () -> {})) {
            List<Runnable> threads = new ArrayList<>(Collections.nCopies(workers, () -> feedWorker(pool)));
            threads.add(() -> {
                otherWork.run();
                workHere();
            });
            WorkerPool.inParallel(threads.size(), threads, Runnable::run);
        }
        workHere();
    }

    /** A worker looks up the lab's checks itself, so it cannot help with any others. */
    private int workerCount(Lab lab) {
        int useful = Math.min(Runtime.getRuntime().availableProcessors() - 1, waiting.size() / JOBS_PER_WORKER_MIN);
        return useful > 0
                        && run.catalogue()
                                .checks()
                                .equals(CheckCatalogue.of(lab).checks())
                ? useful
                : 0;
    }

    private void workHere() {
        for (Entry next = waiting.poll(); next != null; next = waiting.poll()) {
            finish(next, next.job().runWith(run, next.mutant()));
        }
    }

    private void feedWorker(WorkerPool pool) {
        for (Entry next = waiting.poll(); next != null; next = waiting.poll()) {
            MutantJob job = next.job();
            try {
                finish(next, pool.withWorker(worker -> {
                    worker.send(job);
                    return worker.receive(MutantFailures.class);
                }));
            } catch (Worker.Died died) {
                // At last this process gets the job. If the job is at fault, the user then sees why.
                waiting.add(next);
                return;
            }
        }
    }

    private synchronized void finish(Entry entry, MutantFailures found) {
        entry.result().accept(found);
        done++;
        progress.ended(done, added);
    }
}
