package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.marking.Score;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a batch of code or of tests: it makes one job of identical submissions, reuses cached grades, gives the other
 * jobs to graders, and caches their results.
 */
public final class BatchPipeline implements AutoCloseable {

    /** Writes the reports of each submission as soon as there is a result, from whichever thread it comes. */
    public interface Reports {

        JobKind kind();

        /** Called with the files of the submission that will be graded. */
        default void found(Submission submission, SubjectSources sources) {}

        Grade write(Submission submission, JobResult result);

        /** @param wasRead whether the files passed to {@link #found} still belong to the submission */
        void write(Submission submission, Ungradable why, boolean wasRead);

        /** Writes the files on the whole cohort, once each submission has its report. */
        default void finish(RecordedFolder out) {}
    }

    /** Reports whose scores go into a gradebook. */
    public interface ScoredReports extends Reports {

        /** Notes what the score of those sources depends on beside their result, such as being the starter. */
        void inspect(Submission submission, SubjectSources sources);

        /** The score that {@code write} enters, once the sources are inspected. Empty if the verdict has none. */
        Optional<Score> scoreOf(Submission submission, JobResult result);

        /** The score that {@code write} enters for what cannot be graded. Empty if the verdict has none. */
        Optional<Score> scoreOf(Submission submission, Ungradable why);
    }

    private final BatchOrder order;
    private final Reports reports;
    private final Consumer<BatchProgress> listener;
    private final Consumer<String> notices;
    private final GradeStore store;
    private final BatchLock lock;
    private final List<Grade> grades = new ArrayList<>();
    private BatchProgress progress;

    /**
     * Locks the results folder until this pipeline is closed.
     *
     * @param listener told whenever a submission has its report
     * @param notices told what the user should know, such as why a cached grade cannot be used
     */
    public BatchPipeline(
            BatchOrder order, Reports reports, Consumer<BatchProgress> listener, Consumer<String> notices) {
        this.order = order;
        this.reports = reports;
        this.listener = listener;
        this.notices = notices;
        this.store = new GradeStore(order, notices);
        this.lock = new BatchLock(new OutputFolder(order.out()).path());
    }

    /** @throws StoppedException if this process ends before each submission has its report */
    public BatchResult run(List<Submission> submissions, Graders graders) {
        progress = new BatchProgress(0, submissions.size(), 0, 0);
        List<Job> toGrade = new ArrayList<>();
        for (Job job : jobs(reports.kind(), submissions)) {
            store.find(job)
                    .or(() -> store.findWider(job)) // a grade from before a task or check was dropped
                    .ifPresentOrElse(cached -> write(job, cached), () -> toGrade.add(job));
        }
        store.tellIfOutdated(toGrade);
        // The results so far needed no worker, so the estimate of the time left ignores them.
        progress = new BatchProgress(progress.done(), progress.total(), progress.done(), progress.ungraded());
        if (!toGrade.isEmpty()) {
            graders.grade(toGrade, this);
        }
        grades.sort(Comparator.comparing(Grade::name));
        return new BatchResult(
                grades,
                toGrade.stream().map(job -> job.submissions().getFirst().name()).toList());
    }

    /** Makes one job of each group of identical submissions, and reports unreadable submissions at once. */
    private Collection<Job> jobs(JobKind kind, List<Submission> submissions) {
        String suite = Fingerprint.ofSuite(kind.lab().id(), true); // with the course's hidden checks
        Map<GradeKey, Job> jobs = new LinkedHashMap<>();
        for (Submission submission : submissions) {
            try {
                SubjectSources sources = kind.read(submission);
                reports.found(submission, sources);
                GradeKey key = new GradeKey(kind.hash(sources), suite, order.seed(), order.isolation());
                jobs.computeIfAbsent(key, first -> new Job(kind, key, GradeKey.hash(sources), order.seed()))
                        .add(submission);
            } catch (Ungradable why) {
                write(submission, why, false);
            }
        }
        return jobs.values();
    }

    /** A cached grade of the job that differs only in its hidden checks, so its other results still hold. */
    Optional<TimedReport> findReusable(Job job) {
        return store.findReusable(job);
    }

    public void graded(Job job, JobResult result) {
        if (result.graderFault().isEmpty()) {
            store.keep(job.key(), result);
        }
        write(job, result);
    }

    public void ungradable(Job job, Ungradable why) {
        for (Submission submission : job.submissions()) {
            write(
                    submission,
                    job.lost(submission).orElse(why),
                    job.lost(submission).isEmpty());
        }
    }

    void notice(String text) {
        notices.accept(text);
    }

    private void write(Job job, JobResult result) {
        for (Submission submission : job.submissions()) {
            job.lost(submission)
                    .ifPresentOrElse(
                            why -> write(submission, why, false), () -> recordGrade(reports.write(submission, result)));
        }
    }

    private void write(Submission submission, Ungradable why, boolean wasRead) {
        reports.write(submission, why, wasRead);
        recordGrade(new Grade(submission.name(), why.verdict(), false));
    }

    private synchronized void recordGrade(Grade grade) {
        grades.add(grade);
        int ungraded = progress.ungraded() + (grade.verdict() == Verdict.GRADED ? 0 : 1);
        progress = new BatchProgress(progress.done() + 1, progress.total(), progress.before(), ungraded);
        listener.accept(progress);
    }

    /** Moves the reports of earlier batches out of the way, and writes the files on the whole cohort. */
    public void finish(List<Submission> submissions) {
        List<String> written = submissions.stream().map(Submission::folder).toList();
        StaleReports.setAside(order.out(), written, notices);
        StaleReports.setAside(
                order.out().resolve(BatchOrder.PRIVATE), order.seed().hidden() ? written : List.of(), notices);
        StaleReports.hide(
                order, () -> order.view().names(CheckCatalogue.of(order.lab())).keySet());
        reports.finish(order.results());
    }

    @Override
    public void close() {
        lock.close();
    }
}
