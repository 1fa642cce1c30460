package gossipkit.grading.instructor.batch;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.Execution;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.ExecutionOperations;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.submission.Ungradable;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Takes jobs out of the queue and grades them until it is closed. */
public final class QueueWorker implements AutoCloseable {

    /** How long a worker fetches no jobs after a failure. Idle workers poll several times meanwhile. */
    public static final Duration PAUSE = Duration.ofSeconds(5);

    private static final Duration POLLING = Duration.ofSeconds(1);
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);
    private static final int HEARTBEATS_TO_BE_LOST = 4;
    /** Jobs for other checks are others', however long ago they were due; a hundred years. */
    private static final Duration NEVER = Duration.ofDays(36_500);
    /** For the work under way, once it is closed: its processes are killed, so this is ample. */
    private static final Duration FAREWELL = Duration.ofSeconds(10);
    /** How often in a row a job is tried again where it has failed, before that failure is its outcome. */
    private static final int REPEATS = 2;
    /** A job that ends its workers must not end all of them. */
    private static final int LOST_WORKERS_MAX = 3;

    private static final String SILENT = "the worker stopped responding";
    private static final String BUSY = """
            select picked_by from gossipkit_jobs
            where picked and task_name like ? and last_heartbeat > now() - make_interval(secs => ?)
            """;

    private final GradeQueue queue;
    private final GradeTable grades;
    private final QueueRetry retry;
    private final LocalGraders pool;
    private final String name = new SchedulerName.Hostname().getName() + ":"
            + ProcessHandle.current().pid();
    private final Consumer<JobResult> listener;
    private final Consumer<String> notices;
    private final Duration pause;
    private final Scheduler scheduler;
    private Future<?> resumption = CompletableFuture.completedFuture(null);

    /**
     * Begins.
     *
     * @param queue stays the caller's to close, later
     * @param pool grades; stays the caller's to close, later
     * @param hidden the hidden seed that it knows, if any; it leaves what has another to those who know that
     * @param pause see {@link #PAUSE}
     * @param listener told of each grade that is in the queue's table
     * @param notices told when a job fails here, or a grade has to wait for the server
     */
    public QueueWorker(
            GradeQueue queue,
            LocalGraders pool,
            Optional<Seed> hidden,
            Duration pause,
            Consumer<JobResult> listener,
            Consumer<String> notices) {
        this.queue = queue;
        this.retry = queue.retry(notices);
        this.grades = new GradeTable(queue);
        this.pool = pool;
        this.pause = pause;
        this.listener = listener;
        this.notices = notices;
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
            tasks.add(task(suite, Optional.empty(), java));
            hidden.ifPresent(seed -> tasks.add(task(suite, hidden, java)));
        }
        return tasks;
    }

    private OneTimeTask<GradeRequest> task(String suite, Optional<Seed> hidden, JavaRelease java) {
        return Tasks.oneTime(GradeQueue.taskName(suite, hidden.flatMap(Seed::fingerprint), java), GradeRequest.class)
                .onFailure(this::onFailure)
                .onDeadExecution(this::onDeath)
                .execute((task, context) -> grade(task.getData(), hidden));
    }

    private void grade(GradeRequest wanted, Optional<Seed> hidden) {
        try {
            Seed seed = hidden.orElse(wanted.key().seed());
            JobResult graded = pool.grade(new BatchWorker.SeededRequest(wanted, seed, Optional.empty()));
            JobResult saved = wanted.key().seed().hidden() ? graded.withoutSeed() : graded;
            retry.run(() -> grades.graded(wanted.key(), saved, name));
            listener.accept(graded);
        } catch (Ungradable why) {
            throw new GraderFault(why.reason());
        }
    }

    /** Nobody knows yet whether the job or this machine is at fault, so the pause is short. */
    private void onFailure(ExecutionComplete failure, ExecutionOperations<GradeRequest> job) {
        Throwable cause = failure.getCause().orElseThrow();
        if (cause instanceof StoppedException) {
            job.reschedule(failure, failure.getTimeDone());
            return;
        }
        String reason = cause instanceof GraderFault ? cause.getMessage() : cause.toString();
        pause(reason);
        retry.run(() -> handBack(failure, job, name, reason));
    }

    private void onDeath(ExecutionComplete death, ExecutionOperations<GradeRequest> job) {
        retry.run(() -> handBack(death, job, death.getExecution().pickedBy, SILENT));
    }

    private synchronized void pause(String reason) {
        if (!scheduler.getSchedulerState().isPaused()) {
            notices.accept("a job failed here, so this worker pauses for " + pause.toSeconds() + " s: " + reason);
        }
        scheduler.pause();
        resumption.cancel(false);
        resumption = CompletableFuture.runAsync(
                scheduler::resume, CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** A job's attempts start again while a busy worker has yet to try it, so a broken worker cannot use them up. */
    private void handBack(
            ExecutionComplete failure, ExecutionOperations<GradeRequest> job, String worker, String reason)
            throws SQLException {
        Execution execution = failure.getExecution();
        Instant now = failure.getTimeDone();
        GradeRequest before = (GradeRequest) execution.taskInstance.getData();
        GradeRequest after = before.failedOn(worker, reason);
        if (Collections.frequency(after.failures().values(), SILENT) >= LOST_WORKERS_MAX) {
            giveUp(job, after);
        } else if (!before.failures().containsKey(worker)
                || !after.failures().keySet().containsAll(busyWorkers())) {
            // Only a success resets the scheduler's count of failures.
            job.reschedule(ExecutionComplete.success(execution, now, now), now, after);
        } else if (execution.consecutiveFailures + 1 < REPEATS) {
            job.reschedule(failure, now, after);
        } else {
            giveUp(job, after);
        }
    }

    private List<String> busyWorkers() throws SQLException {
        String ofSuite = GradeQueue.taskName(Fingerprint.ofSuite(), Optional.empty(), JavaRelease.DEFAULT) + "%";
        return queue.execute(BUSY, ofSuite, HEARTBEAT.toSeconds() * HEARTBEATS_TO_BE_LOST).stream()
                .map(row -> row.get(0))
                .toList();
    }

    private void giveUp(ExecutionOperations<GradeRequest> job, GradeRequest failed) throws SQLException {
        // The machines come first, because a long notice is cut.
        String machines = String.join(", ", failed.failures().keySet());
        String reasons = failed.failures().values().stream().distinct().collect(Collectors.joining("; "));
        grades.failed(failed.key(), "tried on " + machines + ": " + reasons, name);
        job.remove();
    }

    /** Takes no more jobs; those under way are left to others. */
    @Override
    public void close() {
        scheduler.stop();
    }
}
