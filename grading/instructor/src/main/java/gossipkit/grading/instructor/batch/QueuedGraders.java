package gossipkit.grading.instructor.batch;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.submission.Ungradable;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Graders on any number of machines: leaves jobs in the queue, and collects what workers make of them. */
public final class QueuedGraders implements Graders {

    private final GradeQueue queue;
    private final GradeTable grades;
    private final SchedulerClient jobs;
    private final Runnable interrupted;

    /**
     * @param queue stays the caller's to close
     * @param interrupted told if this process ends before they are done
     */
    public QueuedGraders(GradeQueue queue, Runnable interrupted) {
        this.queue = queue;
        this.interrupted = interrupted;
        this.grades = new GradeTable(queue);
        this.jobs = SchedulerClient.Builder.create(queue.database())
                .tableName(GradeQueue.JOBS)
                .serializer(new JobSerializer())
                .build();
    }

    /**
     * {@inheritDoc}
     *
     * @throws gossipkit.grading.core.base.GraderFault if the queue stays away: workers go on, and another call collects
     */
    @Override
    @SuppressWarnings("try")
    public void grade(List<Job> wanted, BatchPipeline answers) {
        Map<GradeKey, Job> open = new LinkedHashMap<>();
        wanted.forEach(job -> open.put(job.key(), job));
        QueueRetry retry = queue.retry(answers::notice);
        try (ShutdownHook end = new ShutdownHook(interrupted)) {
            retry.run(() -> grades.forgetUnusable(open, answers));
            retry.run(() -> grades.collect(open, answers));
            retry.run(() -> leaveAll(open, answers));
            if (!open.isEmpty()) {
                Job any = wanted.get(0);
                answers.notice(waiting(open.size(), any.seed()));
            }
            while (!open.isEmpty()) {
                QueueRetry.pause();
                retry.run(() -> grades.collect(open, answers));
            }
        }
    }

    /** Leaves jobs in the queue; one that is there already, for this batch or another, stays the only one. */
    private void leaveAll(Map<GradeKey, Job> open, BatchPipeline answers) {
        // Long due, in this order, whatever the clocks of the machines say.
        Instant due = Instant.EPOCH;
        for (Job job : List.copyOf(open.values())) {
            try {
                GradeRequest request = job.request();
                String id = job.key().fileName();
                jobs.scheduleIfNotExists(new TaskInstance<>(request.taskName(), id, request), due);
                due = due.plusMillis(1);
            } catch (Ungradable why) {
                open.remove(job.key());
                answers.ungradable(job, why);
            }
        }
    }

    private String waiting(int count, Seed seed) {
        return count + " submissions wait at " + queue.address() + " for " + KitCommand.of("worker")
                + ", on any machine"
                + (ActiveCourse.hasSources() ? " with a copy of the course" : "")
                + (seed.hidden() ? " with the same --hidden-seed (" + seed + ")" : "");
    }
}
