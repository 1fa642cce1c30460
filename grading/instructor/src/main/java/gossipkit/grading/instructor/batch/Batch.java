package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.classroom.ClassReport;
import gossipkit.grading.instructor.classroom.ClassReport.Setting;
import gossipkit.grading.instructor.classroom.Gathering;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.KnownMistakes;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** One {@code kit batch} of classes, from the folder to {@code grades.csv} and the class report. */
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
     * @throws StoppedException if this process is ending
     */
    public BatchResult run(Graders graders, Consumer<BatchProgress> listener, Consumer<String> notices) {
        Submissions submissions = course.submissions();
        Gradebook gradebook = course.gradebook();
        Gathering gathering = new Gathering(starter());
        course.known()
                .forEach(known ->
                        gathering.compareWith(known.name(), known.files().values()));
        ReportWriter reports = new ReportWriter(order, grader, gathering, gradebook, course.comments());
        try (Pipeline pipeline = new Pipeline(order, reports, listener, notices)) {
            int gradedNow = pipeline.run(JobKind.classes(order.lab()), submissions.all(), graders);
            OutputFolder out = pipeline.out();
            out.write("grades.csv", GradesCsv.of(order.lab(), reports.grades()));
            gradebook.write(out);
            classFiles.apply(classReport(gathering, gradebook)).forEach(out::write);
            pipeline.setAsideAllBut(reports.grades().stream().map(Grade::folder).toList());
            return new BatchResult(reports.grades(), gradedNow, submissions, gradebook);
        }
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
        if (order.anonymous()) {
            gathering.mask(gradebook.mask(course.submissions().all()));
        }
        List<List<String>> failures = gathering.failures();
        KnownMistakes known = failures.isEmpty() ? KnownMistakes.of(List.of()) : mistakes.apply(failures);
        Setting setting =
                new Setting(order.lab(), KitVersion.text(), order.seed().told(), order.isolation(), order.anonymous());
        return ClassReport.of(gathering, known, setting, gradebook.sheet(), course.comments());
    }
}
