package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.classroom.ClassReport;
import gossipkit.grading.instructor.classroom.ClassReport.Setting;
import gossipkit.grading.instructor.classroom.Gathering;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.KnownMistakes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** One {@code kit batch}, from the folder to {@code grades.csv} and the class report. */
public final class Batch {

    private final BatchOrder order;
    private final Course course;
    private final Subjects subjects;
    private final Grader grader;
    private final Function<List<List<String>>, KnownMistakes> mistakes;
    private final Function<ClassReport, Map<String, String>> classFiles;

    /**
     * @param subjects has the starter
     * @param grader writes the reports of those that cannot be graded
     * @param mistakes given {@link Gathering#failures}, what submissions are compared with; not asked if there are none
     * @param classFiles makes the files of the class report, by their names
     */
    public Batch(
            BatchOrder order,
            Course course,
            Subjects subjects,
            Grader grader,
            Function<List<List<String>>, KnownMistakes> mistakes,
            Function<ClassReport, Map<String, String>> classFiles) {
        this.order = order;
        this.course = course;
        this.subjects = subjects;
        this.grader = grader;
        this.mistakes = mistakes;
        this.classFiles = classFiles;
    }

    /**
     * Grades what has no grade yet, and writes all results.
     *
     * @param listener told whenever a submission has its report
     * @param notices told what the user should know, such as why a kept grade cannot be used
     * @throws gossipkit.grading.core.base.UsageError if the results cannot be written
     * @throws Graders.Stopped if this process is ending
     */
    public BatchResult run(Graders graders, Consumer<BatchProgress> listener, Consumer<String> notices) {
        Submissions submissions = course.submissions();
        Gradebook gradebook = course.gradebook();
        Gathering gathering = new Gathering(starter());
        course.known()
                .forEach(known ->
                        gathering.compareWith(known.name(), known.files().values()));
        OutputFolder out = new OutputFolder(order.out());
        try (GradeStore store = new GradeStore(order, notices)) {
            int total = submissions.all().size();
            ReportWriter reports = new ReportWriter(
                    order, grader, store, gathering, gradebook, course.comments(), total, listener, notices);
            List<Job> jobs = new ArrayList<>();
            for (Job job : jobs(submissions.all(), gathering, reports)) {
                store.find(job).ifPresentOrElse(graded -> reports.write(job, graded), () -> jobs.add(job));
            }
            store.tellIfOutdated(jobs);
            reports.workBegins();
            if (!jobs.isEmpty()) {
                graders.grade(jobs, reports);
            }
            out.write("grades.csv", GradesCsv.of(order.lab(), reports.grades()));
            gradebook.write(out);
            classFiles.apply(classReport(gathering, gradebook)).forEach(out::write);
            List<String> written = reports.grades().stream().map(Grade::folder).toList();
            StaleReports.setAside(order.out(), written, notices);
            StaleReports.setAside(
                    order.out().resolve(BatchOrder.PRIVATE), order.seed().hidden() ? written : List.of(), notices);
            return new BatchResult(reports.grades(), jobs.size(), submissions, gradebook);
        }
    }

    /** One for all that are identical; a submission that cannot be read has its report already. */
    private Collection<Job> jobs(List<Submission> submissions, Gathering gathering, ReportWriter reports) {
        String suite = SuiteHash.ofKit();
        Map<GradeKey, Job> jobs = new LinkedHashMap<>();
        for (Submission submission : submissions) {
            try {
                SubjectSources sources = submission.read(order.lab());
                reports.found(submission, sources.selection());
                GradeKey key = new GradeKey(GradeKey.hash(sources), suite, order.seed(), order.isolation());
                jobs.computeIfAbsent(key, first -> job(key, sources, gathering)).add(submission);
            } catch (Ungradable why) {
                reports.ungradable(submission, why);
            }
        }
        return jobs.values();
    }

    private Job job(GradeKey key, SubjectSources sources, Gathering gathering) {
        Collection<String> texts = sources.files().values();
        return new Job(order.lab(), key, order.seed(), gathering.sources(key.sources(), texts));
    }

    /** What everybody was given. */
    private Collection<String> starter() {
        try {
            return subjects.starter(order.lab()).sources().files().values();
        } catch (Ungradable why) {
            throw new GraderFault("the starter cannot be read: " + why.reason(), why);
        }
    }

    private ClassReport classReport(Gathering gathering, Gradebook gradebook) {
        List<List<String>> failures = gathering.failures();
        KnownMistakes known = failures.isEmpty() ? KnownMistakes.of(List.of()) : mistakes.apply(failures);
        Setting setting =
                new Setting(order.lab(), KitVersion.text(), order.seed().told(), order.isolation(), order.anonymous());
        return ClassReport.of(gathering, known, setting, gradebook.sheet(), course.comments());
    }
}
