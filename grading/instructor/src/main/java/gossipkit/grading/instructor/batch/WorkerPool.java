package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Worker processes, each started when it is first needed, and replaced when it dies. Whatever ends this process, also
 * Ctrl-C, ends them with all that they started and wrote.
 */
public final class WorkerPool implements AutoCloseable {

    /** A submission's own limits end every grade within minutes of computing; on a loaded machine that may be long. */
    public static final Duration LIMIT = Duration.ofHours(1);

    private static final int ATTEMPTS = 2;

    private final Function<Path, List<String>> command;
    private final int size;
    private final Duration limit;
    private final Cores cores = Cores.ofMachine();
    private final Queue<Integer> free;
    private final Map<Integer, Worker> workers = new HashMap<>();
    private final ShutdownHook shutdownHook;
    private boolean closed;

    /**
     * @param command the command line of a {@link BatchWorker} that uses that folder for its temporary files
     * @param size how many workers there are at most
     * @param limit what one submission may take by the clock before its worker counts as stuck
     * @param interrupted told if this process ends before the pool is closed, once all workers are gone
     */
    public WorkerPool(Function<Path, List<String>> command, int size, Duration limit, Runnable interrupted) {
        this.command = command;
        this.size = size;
        this.limit = limit;
        this.free = new ConcurrentLinkedQueue<>(IntStream.range(0, size).boxed().toList());
        this.shutdownHook = new ShutdownHook(() -> {
            killAll();
            interrupted.run();
        });
    }

    /**
     * Grades jobs, as many at the same time as there are workers; returns when each has its answer.
     *
     * @throws Graders.Stopped if this process is ending
     */
    public void grade(List<Job> jobs, Graders.Answers answers) {
        ExecutorService threads = Executors.newFixedThreadPool(size);
        try {
            List<? extends Future<?>> grades = jobs.stream()
                    .map(job -> threads.submit(() -> grade(job, answers)))
                    .toList();
            for (Future<?> grade : grades) {
                grade.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new GraderFault("the batch crashed: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GraderFault("the batch was interrupted", e);
        } finally {
            threads.shutdownNow();
        }
    }

    private void grade(Job job, Graders.Answers answers) {
        try {
            answers.graded(job, grade(job.request(), job.seed()));
        } catch (Ungradable why) {
            answers.ungradable(job, why);
        }
    }

    /** How many threads may call {@link #grade(GradeRequest, Seed)} at the same time. */
    public int size() {
        return size;
    }

    /**
     * What becomes of a submission.
     *
     * @param seed that of the request, with its number
     * @throws Ungradable if two workers died of it
     * @throws Graders.Stopped if the pool is closed: that workers die now means nothing
     */
    public JobResult grade(GradeRequest request, Seed seed) throws Ungradable {
        int number = free.remove();
        try {
            String fault = "";
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                try {
                    return worker(number).grade(request, seed, limit);
                } catch (Worker.Died e) {
                    remove(number);
                    fault = "the grading process " + e.getMessage();
                }
            }
            throw new Ungradable(Verdict.GRADER_ERROR, BatchWorker.NAME, fault);
        } finally {
            free.add(number);
        }
    }

    private synchronized Worker worker(int number) {
        requireOpen();
        return workers.computeIfAbsent(number, this::start);
    }

    private Worker start(int number) {
        TemporaryFolder folder = TemporaryFolder.createForAll("batch");
        List<String> pinned = Stream.concat(cores.pin(number).stream(), command.apply(folder.path()).stream())
                .toList();
        return new Worker(pinned, folder);
    }

    private synchronized void remove(int number) {
        requireOpen();
        workers.remove(number).close();
    }

    private void requireOpen() {
        if (closed) {
            throw new Graders.Stopped();
        }
    }

    private synchronized void killAll() {
        closed = true;
        workers.values().forEach(Worker::close);
        workers.clear();
    }

    @Override
    public void close() {
        killAll();
        shutdownHook.close();
    }
}
