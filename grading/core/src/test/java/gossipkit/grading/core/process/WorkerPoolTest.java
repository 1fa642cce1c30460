package gossipkit.grading.core.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ThisJava;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {

    private static final Pid ANY = new Pid(0);

    record Pid(long value) {}

    /** A worker that answers with its process id, and prints before and after it opens the pipe. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.out.println("[warning] of the JVM");
        new WorkerPipe(Path.of(arguments[0])).serve(Pid.class, request -> {
            System.out.println("no answer");
            return new Pid(ProcessHandle.current().pid());
        });
    }

    private static Program program(int number, Path folder) {
        List<String> command = ThisJava.command();
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), WorkerPoolTest.class.getName(), folder.toString()));
        return new Program(command);
    }

    private static long pidOf(Worker worker) throws Worker.Died {
        worker.send(ANY);
        return worker.receive(Pid.class).value();
    }

    @Test
    void aWorkerIsReusedUntilItDiesAndEndsWithThePool() throws Worker.Died {
        WorkerPool pool = new WorkerPool(WorkerPoolTest::program, 2, () -> {});
        long second;
        try (pool) {
            long first = pool.withWorker(WorkerPoolTest::pidOf);
            assertThat(pool.withWorker(WorkerPoolTest::pidOf)).isEqualTo(first);

            ProcessHandle.of(first).orElseThrow().destroyForcibly();
            assertThatThrownBy(() -> pool.withWorker(WorkerPoolTest::pidOf)).isInstanceOf(Worker.Died.class);
            second = pool.withWorker(WorkerPoolTest::pidOf);
        }

        assertThat(ProcessHandle.of(second)).isEmpty();
        assertThatThrownBy(() -> pool.withWorker(WorkerPoolTest::pidOf)).isInstanceOf(StoppedException.class);
    }

    @Test
    void aFailureDoesNotWaitForAnEarlierJob() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        List<Runnable> jobs = List.of(release::join, () -> {
            throw new GraderFault("no disk");
        });

        assertThatThrownBy(() -> WorkerPool.inParallel(2, jobs, Runnable::run)).hasMessage("no disk");
        release.complete(null);
    }
}
