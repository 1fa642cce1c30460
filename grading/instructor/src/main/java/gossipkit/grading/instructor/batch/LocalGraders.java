package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.process.Worker;
import gossipkit.grading.core.process.WorkerPool;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.BatchWorker.SeededRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Grades the jobs of a batch on this machine, in a pool of {@link BatchWorker} processes. */
public final class LocalGraders implements Graders, AutoCloseable {

    /** Generous, since a grade needs at most minutes of CPU time but may wait long on a loaded machine. */
    public static final Duration LIMIT = Duration.ofHours(1);

    private static final int ATTEMPTS = 2;

    private final Cores cores = Cores.ofMachine();
    private final int workers;
    private final Duration limit;
    private final WorkerPool pool;

    /**
     * @param command gives a worker's command line, given the folder for its temporary files
     * @param limit the wall-clock time for one submission, after which its worker counts as stuck
     * @param interrupted told if this process ends early, once all workers are gone
     */
    public LocalGraders(Function<Path, List<String>> command, int workers, Duration limit, Runnable interrupted) {
        this.workers = workers;
        this.limit = limit;
        this.pool =
                new WorkerPool((number, folder) -> pinnedToCore(number, command.apply(folder)), workers, interrupted);
    }

    private Program pinnedToCore(int number, List<String> command) {
        Program worker = new Program(
                Stream.concat(cores.pin(number).stream(), command.stream()).toList());
        return Boolean.getBoolean(InheritedSettings.DEBUG) ? worker.showingErrors() : worker;
    }

    /** How many threads may call {@link #grade(SeededRequest)} at the same time. */
    int size() {
        return workers;
    }

    @Override
    public void grade(List<Job> jobs, BatchPipeline pipeline) {
        WorkerPool.inParallel(workers, jobs, job -> {
            try {
                SeededRequest request = new SeededRequest(job.request(), job.seed(), pipeline.findReusable(job));
                pipeline.graded(job, withRetry(worker -> gradeOn(worker, request)));
            } catch (Ungradable why) {
                pipeline.ungradable(job, why);
            }
        });
    }

    /**
     * Grades a job of the queue.
     *
     * @throws GraderFault if the grader failed. The worker is replaced, since it would not notice a repair
     * @throws Ungradable if two workers died while grading the submission
     */
    JobResult grade(SeededRequest request) throws Ungradable {
        return withRetry(worker -> {
            JobResult result = gradeOn(worker, request);
            if (result.graderFault().isPresent()) {
                worker.kill();
                throw new GraderFault(result.graderFault().get());
            }
            return result;
        });
    }

    private JobResult withRetry(WorkerPool.Task<JobResult> grading) throws Ungradable {
        String fault = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return pool.withWorker(grading);
            } catch (Worker.Died e) {
                fault = "the grading process " + e.getMessage();
            }
        }
        throw new Ungradable(Verdict.GRADER_ERROR, BatchWorker.NAME, fault);
    }

    private JobResult gradeOn(Worker worker, SeededRequest seeded) throws Worker.Died {
        long start = System.nanoTime();
        CompletableFuture<Void> timeout = new CompletableFuture<>();
        timeout.completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS).thenRun(worker::kill);
        try {
            worker.send(seeded);
            if (seeded.request().mutants().isPresent()) {
                return worker.receive(TestsGrade.class);
            }
            BatchWorker.Graded graded = worker.receive(BatchWorker.Graded.class);
            return new TimedReport(
                    graded.report(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start), graded.reuse());
        } catch (Worker.Died e) {
            throw timeout.isDone() ? new Worker.Died("did not finish within " + limit.toSeconds() + " s") : e;
        } finally {
            timeout.cancel(false);
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
