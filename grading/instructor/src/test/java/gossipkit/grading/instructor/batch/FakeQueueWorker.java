package gossipkit.grading.instructor.batch;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A worker at the queue whose grading is that of {@link FakeBatch}. */
final class FakeQueueWorker {

    private FakeQueueWorker() {}

    /** {@code URL DESK PAUSE}; says so when it is at work, and works until it is killed. */
    @SuppressWarnings("try")
    public static void main(String[] arguments) throws InterruptedException {
        Path desk = Path.of(arguments[1]);
        try (GradeQueue queue = GradeQueue.open(new QueueAddress(arguments[0]), 4);
                LocalGraders pool =
                        new LocalGraders(folder -> FakeBatch.worker(folder, desk), 1, LocalGraders.LIMIT, () -> {});
                QueueWorker worker = new QueueWorker(
                        queue,
                        pool,
                        Optional.empty(),
                        Duration.parse(arguments[2]),
                        report -> {},
                        System.out::println)) {
            System.out.println("at work");
            new CountDownLatch(1).await();
        }
    }
}
