package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.engine.Progress;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Runs a job for each of many repositories, several at once. */
final class ParallelJobs {

    /** By default, sshd drops connections when ten are logging in. */
    private static final int AT_ONCE = 8;

    private ParallelJobs() {}

    /**
     * Returns the results in the order of the items. Only the calling thread reports progress.
     *
     * @param job returns its failure as a result. An exception ends all jobs
     */
    static <T, R> List<R> map(List<T> items, Function<T, R> job, Progress progress) throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
            CompletionService<R> ended = new ExecutorCompletionService<>(threads);
            List<Future<R>> results = items.stream()
                    .map(item -> ended.submit(() -> job.apply(item)))
                    .toList();
            try {
                for (int done = 1; done <= items.size(); done++) {
                    ended.take().get();
                    progress.ended(done, items.size());
                }
                return results.stream().map(Future::resultNow).toList();
            } catch (ExecutionException e) {
                throw ExceptionUtils.asRuntimeException(e.getCause());
            } finally {
                threads.shutdownNow();
            }
        }
    }
}
