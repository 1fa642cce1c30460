package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The grades that a batch keeps for the next call, a file for each key. Only one batch at a time can have it open. */
final class GradeStore implements AutoCloseable {

    private final KeptFolder kept;
    private final BatchLock lock;

    /**
     * @param notices told why kept grades cannot be used
     * @throws UsageError if the folder for results cannot be written to, or another batch is writing to it
     */
    GradeStore(BatchOrder order, Consumer<String> notices) {
        Path folder = order.seed().hidden() ? order.privateOut().resolve(BatchOrder.KEPT) : order.kept();
        this.kept = new KeptFolder(folder, notices);
        this.lock = new BatchLock(order.out());
    }

    /** The grade that an earlier call has kept for that job, if it is there and intact. */
    Optional<JobResult> find(Job job) {
        return kept.find(job.key().fileName(), job.kind().resultType(), job.names())
                .map(JobResult.class::cast);
    }

    /** The same from before a task was dropped, if the checks of that task cannot have changed the others. */
    Optional<JobResult> findWider(Job job) {
        return job.widerKeys()
                .flatMap(key -> kept.find(key.fileName(), TimedReport.class, job.names()).stream())
                .filter(TimedReport::hasIndependentItems)
                .findFirst()
                .map(JobResult.class::cast);
    }

    /** Says so if these jobs have to be graded because the kit has changed since an earlier call. */
    void tellIfOutdated(List<Job> open) {
        Set<String> names = Set.copyOf(kept.names());
        Set<String> ofAnySuite = names.stream().map(GradeKey::withoutSuite).collect(Collectors.toSet());
        boolean gradedBefore = open.stream()
                .map(job -> job.key().fileName())
                .anyMatch(name -> !names.contains(name) && ofAnySuite.contains(GradeKey.withoutSuite(name)));
        // Another version may also hash the same submission differently.
        List<String> grades =
                names.stream().filter(name -> name.matches("[0-9a-f]{64}-.*")).toList();
        boolean allOutdated = !open.isEmpty()
                && !grades.isEmpty()
                && grades.stream().noneMatch(open.get(0).key()::hasSuiteOf);
        if (gradedBefore || allOutdated) {
            kept.tellOutdated("the submissions");
        }
    }

    /** Keeps it for later calls. */
    void keep(GradeKey key, JobResult graded) {
        kept.keep(key.fileName(), graded.asRecord());
    }

    @Override
    public void close() {
        lock.close();
    }
}
