package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.JsonReport;
import java.util.Optional;

/**
 * Grades subjects in this process and in one of their own: the reports of honest ones differ in the isolation alone.
 */
final class EqualIsolations implements AutoCloseable {

    private final Subjects here;
    private final IsolatedSubjects there;
    private final Grader grader;

    EqualIsolations(Subjects subjects, Grader grader) {
        this.here = subjects;
        this.there = IsolatedSubjects.start();
        this.grader = grader;
    }

    /** Whether both reports are the same. Where chance is the mistake, even two from one place differ. */
    boolean holdFor(Subject subject, long seed) throws Ungradable {
        SubjectSources sources = subject.sources();
        String report = report(here.load(sources), seed);
        return report.equals(report(there.load(sources), seed)) || !report.equals(report(here.load(sources), seed));
    }

    private String report(LoadedSubject loaded, long seed) {
        try (loaded) {
            GradeReport report = grader.grade(loaded, seed, Optional.empty());
            return JsonReport.of(report.withIsolation(Isolation.NONE));
        }
    }

    @Override
    public void close() {
        there.close();
    }
}
