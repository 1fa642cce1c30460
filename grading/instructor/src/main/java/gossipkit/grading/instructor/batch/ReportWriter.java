package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Rubric;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.Subject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.classroom.Comments;
import gossipkit.grading.instructor.classroom.Entry;
import gossipkit.grading.instructor.classroom.Gathering;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.Mark;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.text.NotGraded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Writes the reports of each submission as soon as there is a grade, from whichever thread it comes. */
final class ReportWriter implements Graders.Answers {

    private static final int HASH_CHARS = 16;

    private final BatchOrder order;
    private final Grader grader;
    private final GradeStore store;
    private final Gathering gathering;
    private final Gradebook gradebook;
    private final Comments comments;
    private final int total;
    private final Consumer<BatchProgress> listener;
    private final Consumer<String> notices;
    private final List<Grade> grades = new ArrayList<>();
    private final Map<String, Optional<FileSelection>> files = new ConcurrentHashMap<>();
    private int before;

    /**
     * @param grader writes the reports of those that cannot be graded
     * @param store keeps new grades
     * @param gathering for the class report
     * @param total how many submissions there are
     * @param listener told whenever one has its report
     * @param notices told what the user should know
     */
    ReportWriter(
            BatchOrder order,
            Grader grader,
            GradeStore store,
            Gathering gathering,
            Gradebook gradebook,
            Comments comments,
            int total,
            Consumer<BatchProgress> listener,
            Consumer<String> notices) {
        this.order = order;
        this.grader = grader;
        this.store = store;
        this.gathering = gathering;
        this.gradebook = gradebook;
        this.comments = comments;
        this.total = total;
        this.listener = listener;
        this.notices = notices;
    }

    @Override
    public void notice(String text) {
        notices.accept(text);
    }

    @Override
    public void graded(Job job, TimedReport graded) {
        if (graded.report().verdict() != Verdict.GRADER_ERROR) {
            store.keep(job.key(), graded);
        }
        write(job, graded);
    }

    @Override
    public void ungradable(Job job, Ungradable why) {
        write(job, report(why), OptionalLong.empty());
    }

    /** Those files of it are graded. Submissions that share a grade each have their own. */
    void found(Submission submission, Optional<FileSelection> chosen) {
        files.put(submission.name(), chosen);
    }

    /** That one cannot even be read. */
    void ungradable(Submission submission, Ungradable why) {
        write(submission, report(why), Optional.empty(), OptionalLong.empty());
    }

    /** Nothing of it has run, or nobody knows how much. */
    private GradeReport report(Ungradable why) {
        Isolation isolation = new Isolation(order.isolation(), Optional.empty(), "the submission was not graded");
        return grader.ungradable(why, isolation, order.seed().value(), Optional.empty());
    }

    /** The marking may have changed since it was graded. */
    void write(Job job, TimedReport graded) {
        write(job, Rubric.scoredAnew(graded.report()), OptionalLong.of(graded.millis()));
    }

    private void write(Job job, GradeReport report, OptionalLong millis) {
        for (Submission submission : job.submissions()) {
            job.lost(submission)
                    .ifPresentOrElse(
                            why -> ungradable(submission, why),
                            () -> write(submission, report, Optional.of(job.compared()), millis));
        }
    }

    private void write(
            Submission submission, GradeReport shared, Optional<Entry.Sources> compared, OptionalLong millis) {
        GradeReport full = shared.withFiles(files.getOrDefault(submission.name(), Optional.empty()));
        GradeReport report = order.view().of(full);
        Feedback feedback = Feedback.NONE;
        if (report.verdict().hasScore()) {
            feedback = new Feedback(gradebook.adjustmentsOf(submission.name()), comments.on(report));
            gradebook.enter(submission.name(), own -> Mark.of(report, own));
        } else {
            gradebook.withhold(submission.name(), NotGraded.text(report).replaceAll("\\s+", " "));
        }
        // Its author has the submission at home; the instructor's commands replay it where it is.
        writeFiles(order.out(), submission, report, Subject.Starter.argumentFor(report.lab()), feedback);
        if (order.seed().hidden()) {
            writeFiles(
                    order.privateOut(),
                    submission,
                    full,
                    placeOf(submission, full).toString(),
                    feedback);
        }
        add(Grade.of(submission, report));
        gathering.add(Entry.of(submission.name(), submission.folder(), report, compared, millis), report);
    }

    /** Loose files lie among those of others, under the platform's names: a replay needs them in a folder. */
    private Path placeOf(Submission submission, GradeReport report) {
        if (submission.uploads().size() == 1 || report.verdict() != Verdict.GRADED) {
            return submission.path();
        }
        try {
            SubjectSources sources = submission.read(report.lab());
            Path folder = order.privateOut()
                    .resolve("sources")
                    .resolve(GradeKey.hash(sources).substring(0, HASH_CHARS));
            sources.files().forEach((file, text) -> OutputFolder.writeFile(folder.resolve(file), text));
            return folder;
        } catch (Ungradable changedSinceItWasGraded) {
            return submission.path();
        }
    }

    private void writeFiles(Path top, Submission submission, GradeReport report, String subject, Feedback feedback) {
        OutputFolder folder = new OutputFolder(top.resolve("reports").resolve(submission.folder()));
        ReportFiles.of(report.withSubject(submission.name()), subject, order.hintSteps(), feedback)
                .forEach(folder::write);
    }

    private synchronized void add(Grade grade) {
        grades.add(grade);
        long ungraded =
                grades.stream().filter(one -> one.verdict() != Verdict.GRADED).count();
        listener.accept(new BatchProgress(grades.size(), total, before, (int) ungraded));
    }

    /** Those so far needed no worker: they say nothing of how long the others will take. */
    synchronized void workBegins() {
        before = grades.size();
    }

    /** The grades so far, sorted by name. */
    synchronized List<Grade> grades() {
        return grades.stream().sorted(Comparator.comparing(Grade::name)).toList();
    }
}
