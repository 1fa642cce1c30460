package gossipkit.grading.cluster.node;

import gossipkit.grading.core.base.DaemonThread;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The one thread that calls the protocol. Once it is closed, what still comes is dropped. */
final class Loop implements Executor, AutoCloseable {

    /** Nobody waits longer for an answer. */
    private static final long PATIENCE_SECONDS = 10;

    private final Consumer<Throwable> onFault;
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, work -> new DaemonThread("node-loop", work), new ThreadPoolExecutor.DiscardPolicy());

    /** @param onFault hears of what is thrown: a task that threw would not be repeated, and nobody would know why */
    Loop(Consumer<Throwable> onFault) {
        this.onFault = onFault;
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(watched(task));
    }

    void after(Duration delay, Runnable task) {
        thread.schedule(watched(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    void every(Duration period, Runnable task) {
        thread.scheduleAtFixedRate(watched(task), period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** What comes of it; empty if nothing does, or it takes too long. */
    <T> Optional<T> ask(Supplier<Optional<T>> question) {
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        execute(() -> answer.complete(question.get()));
        return answer.completeOnTimeout(Optional.empty(), PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private Runnable watched(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error fault) {
                onFault.accept(fault);
            }
        };
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
