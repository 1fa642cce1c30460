package gossipkit.grading.core.process;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.TemporaryFolder;
import java.nio.file.Path;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A pool of worker processes for parallel jobs. Each starts when it is first needed, and is replaced when it dies. When
 * this process ends, even by Ctrl-C, the workers are killed and their temporary files are deleted.
 */
public final class WorkerPool implements AutoCloseable {

    private final BiFunction<Integer, Path, Program> programs;
    private final Deque<Integer> freeNumbers;
    private final Map<Integer, Worker> workers = new HashMap<>();
    private final ShutdownHook shutdownHook;
    private boolean closed;

    /** What one thread does with a worker that it has to itself. Not a lab's task. */
    @FunctionalInterface
    public interface Task<T> {
        T run(Worker worker) throws Worker.Died;
    }

    /**
     * @param programs makes a worker's command from its number and its temporary folder
     * @param onShutdown runs if this process ends before the pool is closed, once all workers are gone
     */
    public WorkerPool(BiFunction<Integer, Path, Program> programs, int size, Runnable onShutdown) {
        this.programs = programs;
        this.freeNumbers =
                new ConcurrentLinkedDeque<>(IntStream.range(0, size).boxed().toList());
        this.shutdownHook = new ShutdownHook(() -> {
            killAll();
            onShutdown.run();
        });
    }

    /** Starts the jobs in their order, in parallel, and waits for all. The first failure is thrown at once. */
    public static <J> void inParallel(int threadCount, List<J> jobs, Consumer<J> action) {
        ExecutorService threads = Executors.newFixedThreadPool(threadCount);
        CompletionService<J> done = new ExecutorCompletionService<>(threads);
        try {
            jobs.forEach(job -> done.submit(() -> action.accept(job), job));
            for (int left = jobs.size(); left > 0; left--) {
                done.take().get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException unchecked
                    ? unchecked
                    : new GraderFault("a job crashed: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GraderFault("interrupted while waiting for the workers", e);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Lends a worker. At most {@code size} threads may call at once. If closed, throws {@link StoppedException}. */
    public <T> T withWorker(Task<T> task) throws Worker.Died {
        int number = freeNumbers.pop();
        try {
            return task.run(worker(number));
        } finally {
            release(number);
        }
    }

    private synchronized Worker worker(int number) {
        requireOpen();
        return workers.computeIfAbsent(number, this::start);
    }

    private Worker start(int number) {
        TemporaryFolder folder = TemporaryFolder.createForAll("worker");
        return new Worker(programs.apply(number, folder.path()), folder);
    }

    private synchronized void release(int number) {
        freeNumbers.push(number);
        requireOpen();
        if (workers.containsKey(number) && workers.get(number).wasKilled()) {
            workers.remove(number).close();
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new StoppedException();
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
