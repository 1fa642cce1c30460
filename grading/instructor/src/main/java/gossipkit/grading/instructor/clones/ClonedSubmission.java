package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.handin.HandInReceipt;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.nio.file.Path;

/** Reads a submission that is a git clone, for a batch. An unreadable repository affects only its own grade. */
public record ClonedSubmission(
        Submission submission, CourseTerms course, GradedCodeHasher code, HandInTracker handIns, SharedCommits shared) {

    /** The files to grade: the latest, or those at the due time. Dating commits needs a deadline with a time zone. */
    public Submission read(boolean atDeadline) {
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(submission))) {
            if (atDeadline && git.isShallow()) {
                throw new UnusableException("is a shallow clone, without its history: run git fetch --unshallow in it");
            }
            CommitChoice choice = new CommitChoice(this, git, atDeadline);
            // If the instructor has entered ("typed") late days for an author, the latest work counts.
            return atDeadline && !handIns.hasTypedDays(submission.name()) ? choice.atDueTime() : choice.latest();
        } catch (UnusableException e) {
            if (atDeadline || CloneFolder.isBare(submission)) {
                return submission.withDefect(e.getMessage());
            }
            handIns.add(submission.name(), HandInReceipt.undated(e.getMessage()));
            return submission;
        } catch (IOException | RuntimeException e) {
            // One clone must not stop the batch.
            String reason = "the grader failed on the repository: " + Harmless.line(e.toString(), Harmless.CHARS_MAX);
            return submission.refused(new Ungradable(Verdict.GRADER_ERROR, submission.name(), reason));
        }
    }

    /** Reads the commit once, so that damage counts as the clone's defect, and not later as the grader's fault. */
    Submission snapshot(Commit commit) throws IOException {
        Path git = CloneFolder.gitFolderOf(submission);
        try (Snapshot files = new Snapshot(git, commit)) {
            code.hashOf(submission.name(), files);
        }
        return submission.withSnapshot(() -> new Snapshot(git, commit));
    }
}
