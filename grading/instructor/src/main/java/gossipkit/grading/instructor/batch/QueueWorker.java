package gossipkit.grading.instructor.batch;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.ExecutionOperations;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.submission.Ungradable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes jobs out of the queue and grades them until it is closed. */
public final class QueueWorker implements AutoCloseable {

    private static final Duration POLLING = Duration.ofSeconds(1);
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);
    private static final int HEARTBEATS_TO_BE_LOST = 4;
    /** Jobs for other checks are others', however long ago they were due; a hundred years. */
    private static final Duration NEVER = Duration.ofDays(36_500);
    /** For the work under way, once it is closed: its processes are killed, so this is ample. */
    private static final Duration FAREWELL = Duration.ofSeconds(10);
    /** How often a job is tried, here or elsewhere, before its failure is its outcome. */
    private static final int ATTEMPTS = 3;

    private final GradeTable grades;
    private final Retry retry;
    private final LocalGraders pool;
    private final String name = new SchedulerName.Hostname().getName() + ":"
            + ProcessHandle.current().pid();
    private final Consumer<JobResult> listener;
    private final Scheduler scheduler;

    /**
     * Begins.
     *
     * @param queue stays the caller's to close, later
     * @param pool grades; stays the caller's to close, later
     * @param hidden the hidden seed that it knows, if any; it leaves what has another to those who know that
     * @param listener told of each grade that is in the queue's table
     * @param notices told when a grade has to wait for the server
     */
    public QueueWorker(
            GradeQueue queue,
            LocalGraders pool,
            Optional<Seed> hidden,
            Consumer<JobResult> listener,
            Consumer<String> notices) {
        this.retry = queue.retry(notices);
        this.grades = new GradeTable(queue);
        this.pool = pool;
        this.listener = listener;
        this.scheduler = Scheduler.create(queue.database(), tasks(hidden))
                .tableName(GradeQueue.JOBS)
                .serializer(new JobSerializer())
                .schedulerName(new SchedulerName.Fixed(name))
                .clock(queue.clock())
                .threads(pool.size())
                .pollingInterval(POLLING)
                .heartbeatInterval(HEARTBEAT)
                .missedHeartbeatsLimit(HEARTBEATS_TO_BE_LOST)
                .deleteUnresolvedAfter(NEVER)
                .shutdownMaxWait(FAREWELL)
                .registerShutdownHook()
                .build();
        scheduler.start();
    }

    private List<Task<?>> tasks(Optional<Seed> hidden) {
        String suite = Fingerprint.ofSuite();
        List<Task<?>> tasks = new ArrayList<>();
        for (JavaRelease java : JavaRelease.values()) {
            if (java.isAvailable()) {
                tasks.add(task(suite, Optional.empty(), java));
                hidden.ifPresent(seed -> tasks.add(task(suite, hidden, java)));
            }
        }
        return tasks;
    }

    private OneTimeTask<GradeRequest> task(String suite, Optional<Seed> hidden, JavaRelease java) {
        return Tasks.oneTime(GradeQueue.taskName(suite, hidden.flatMap(Seed::fingerprint), java), GradeRequest.class)
                .onFailure(this::again)
                .onDeadExecution(this::again)
                .execute((task, context) -> grade(task.getData(), hidden));
    }

    private void grade(GradeRequest wanted, Optional<Seed> hidden) {
        try {
            Seed seed = hidden.orElse(wanted.key().seed());
            JobResult graded = pool.grade(new BatchWorker.SeededRequest(wanted, seed, Optional.empty()));
            if (graded.graderFault().isPresent()) {
                throw new GraderFault(graded.graderFault().get());
            }
            JobResult saved = wanted.key().seed().hidden() ? graded.withoutSeed() : graded;
            retry.run(() -> grades.graded(wanted.key(), saved, name));
            listener.accept(graded);
        } catch (Ungradable why) {
            throw new GraderFault(why.reason());
        }
    }

    /** Tries a job again that this worker failed at, or another was lost with: nobody knows whose fault it was. */
    private void again(ExecutionComplete failure, ExecutionOperations<GradeRequest> job) {
        if (failure.getExecution().consecutiveFailures + 1 < ATTEMPTS) {
            job.reschedule(failure, failure.getTimeDone());
            return;
        }
        GradeRequest wanted = (GradeRequest) failure.getExecution().taskInstance.getData();
        String fault = failure.getCause().map(Throwable::getMessage).orElse("its worker stopped responding");
        retry.run(() -> grades.failed(wanted.key(), fault + ", at the last of " + ATTEMPTS + " attempts", name));
        job.remove();
    }

    /** Takes no more jobs; those under way are left to others. */
    @Override
    public void close() {
        scheduler.stop();
    }
}
