package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.versions.CloneVersions;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads a submission that is a git clone, for a batch. An unreadable repository affects only its own grade.
 *
 * @param course its deadline, if it has one, must have a time zone
 * @param atDeadline whether the course's late days are left out
 */
public record ClonedSubmission(
        Submission submission,
        CourseTerms course,
        boolean atDeadline,
        GradedCodeHasher code,
        Gradebook gradebook,
        SharedCommits shared) {

    /** Tells the gradebook which versions may count, and returns the newest of them. */
    public Submission read() {
        gradebook.handIns().addClone(submission.name());
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(submission))) {
            CloneVersions versions = new CommitChoice(this, git).versions();
            gradebook.versions().add(submission.name(), versions);
            if (versions.hasLateVersion()) {
                gradebook
                        .handIns()
                        .requireReadableDueDate(
                                submission.name(), due().lastMinute().orElseThrow());
            }
            return versions.newest().code().named(submission.name());
        } catch (UnusableException e) {
            // The folder's files need no date if there is no deadline, or if the instructor has entered late days.
            if (CloneFolder.isBare(submission)
                    || course.due().isPresent() && typedDays().isEmpty()) {
                return submission.withDefect(e.getMessage());
            }
            gradebook.handIns().addNote(submission.name(), "graded the files in the folder, since " + e.getMessage());
            return submission;
        } catch (IOException | RuntimeException e) {
            // One clone must not stop the batch.
            String reason = "the grader failed on the repository: " + Harmless.line(e.toString(), Harmless.CHARS_MAX);
            return submission.refused(new Ungradable(Verdict.GRADER_ERROR, submission.name(), reason));
        }
    }

    DueTime due() {
        return new DueTime(
                course.due(),
                gradebook.scheme().late(),
                course.due().flatMap(any -> gradebook.handIns().dueTimeOf(submission.name(), course.due())));
    }

    /** How many late days the course accepts; {@link Long#MAX_VALUE} if it sets no limit. */
    long daysAllowed() {
        return course.late()
                .filter(any -> !atDeadline)
                .map(late -> late.maxDays().map(Integer::longValue).orElse(Long.MAX_VALUE))
                .orElse(0L);
    }

    /** The most late days that the instructor has entered for an author. */
    Optional<Long> typedDays() {
        return gradebook.handIns().typedDaysOf(submission.name());
    }

    /** Reads the commit once, so that damage counts as the clone's defect, and not later as the grader's fault. */
    Submission snapshot(Commit commit) throws IOException {
        Path git = CloneFolder.gitFolderOf(submission);
        Submission version = submission.named(nameOf(commit.id().name()));
        try (Snapshot files = new Snapshot(git, commit)) {
            code.hashOf(submission.name(), files);
        } catch (UnusableException e) {
            return version.withDefect(e.getMessage());
        }
        return version.withSnapshot(() -> new Snapshot(git, commit));
    }

    /** The name of one version. No real submission has a slash in its name. */
    String nameOf(String version) {
        return submission.name() + "/" + version;
    }
}
