package gossipkit.grading.watch;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.EditedSubject;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What is watched, and where it runs. A run that hangs in this process can never be ended, and takes the time of later
 * ones: after the first, the subject runs in processes of its own, which can.
 */
public final class WatchedSubject implements AutoCloseable {

    private final String argument;
    private final Isolation isolation;
    private final Subjects subjects;
    private final EditedSubject edited;
    private final SubjectLoader loader;
    private final Supplier<IsolatedSubjects> killable;
    private Optional<FileSelection> files = Optional.empty();
    private boolean hasHung;
    private volatile IsolatedSubjects isolated;

    /**
     * @param argument the subject as the user typed it
     * @param subjects reads it anew for each grade
     * @param loader compiles and loads it
     * @param isolation where that lets it run
     * @param killable does so in processes that can be ended
     */
    public WatchedSubject(
            String argument,
            Subjects subjects,
            SubjectLoader loader,
            Isolation isolation,
            Supplier<IsolatedSubjects> killable) {
        this.argument = argument;
        this.subjects = subjects;
        this.edited = new EditedSubject(subjects, argument);
        this.loader = loader;
        this.isolation = isolation;
        this.killable = killable;
    }

    String argument() {
        return argument;
    }

    /** For a {@link SourceWatch}: the sources, or why there are none. The path itself may be gone for a while. */
    public Object look() {
        try {
            return edited.sources();
        } catch (Ungradable why) {
            return why.reason();
        } catch (UsageError gone) {
            return gone.getMessage();
        }
    }

    /** As the sources are now, without the bonus, which is not watched. */
    LoadedSubject load() throws Ungradable {
        if (hasHung && isolated == null) {
            isolated = killable.get();
        }
        SubjectSources sources = edited.sources().base();
        files = StarterCode.of(subjects.kit(), sources.lab()).selectionOf(sources);
        return (hasHung ? isolated : loader).load(sources);
    }

    /** The files that were loaded last. */
    Optional<FileSelection> files() {
        return files;
    }

    Isolation isolation() {
        return isolated == null ? isolation : isolated.isolation();
    }

    /** Learns from a grade. */
    void graded(GradeReport report) {
        hasHung |= leavesThreads(report);
    }

    /** Whether something hung, and goes on in this process. */
    static boolean leavesThreads(GradeReport report) {
        return report.header().isolation().equals(Isolation.NONE)
                && report.diagnosis().withUnmetGuarantees(report.failures()).stream()
                        .anyMatch(check -> check.outcome() == Outcome.TIMED_OUT);
    }

    @Override
    public void close() {
        Optional.ofNullable(isolated).ifPresent(IsolatedSubjects::close);
    }
}
