package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The submissions that are compared with the reference.
 *
 * @param fullMarks the classes of each submission that has all points, by its name
 * @param others how many have fewer points, or no grade
 */
public record Cohort(SortedMap<String, CompiledSubject> fullMarks, int others) {

    public static final Cohort NONE = new Cohort(Collections.emptySortedMap(), 0);

    /**
     * Grades the submissions in the sandbox. No grade is stored.
     *
     * @throws GraderFault if one cannot be graded for a fault of the grader
     */
    public static Cohort grade(
            List<Submission> submissions, IsolatedSubjects sandbox, Grader grader, long seed, Progress progress) {
        SortedMap<String, CompiledSubject> fullMarks = new TreeMap<>();
        int done = 0;
        for (Submission one : submissions) {
            try (LoadedSubject subject = sandbox.load(one.read(grader.lab()))) {
                GradeReport report = grader.grade(subject, seed, Optional.empty());
                requireNoFault(report.verdict(), one.name(), "kit grade shows the cause");
                if (report.score().equals(Points.of(report.maxScore()))) {
                    fullMarks.put(one.name(), subject.origin().orElseThrow().compiled());
                }
            } catch (Ungradable why) {
                requireNoFault(why.verdict(), one.name(), why.reason());
            }
            progress.ended(++done, submissions.size());
        }
        return new Cohort(fullMarks, submissions.size() - fullMarks.size());
    }

    private static void requireNoFault(Verdict verdict, String name, String reason) {
        if (verdict == Verdict.GRADER_ERROR) {
            throw new GraderFault(Harmless.line(name, Harmless.CHARS_MAX) + " could not be graded: " + reason);
        }
    }
}
