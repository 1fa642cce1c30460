package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.search.GradedCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.handin.HandIns;
import gossipkit.grading.gradebook.handin.Receipt;
import gossipkit.grading.instructor.batch.GitHistory.UnusableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** A submission that is a git clone. Chooses the version to grade, and gives the gradebook its receipt. */
record Clone(Submission submission, CourseTerms course, GradedCode code, HandIns handIns, SharedCommits shared) {

    private static final int LATER_COMMITS_MAX = 20_000;

    /** Returns what is to be graded. To date commits, the deadline must have a time zone. */
    Submission read(boolean atDeadline) {
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(submission))) {
            if (atDeadline && git.isShallow()) {
                throw new UnusableException("is a shallow clone, without its history: run git fetch --unshallow in it");
            }
            Choice choice = new Choice(git, atDeadline);
            return atDeadline && !handIns.hasTypedDays(submission.name()) ? choice.atDueTime() : choice.latest();
        } catch (UnusableException e) {
            if (atDeadline || CloneFolder.isBare(submission)) {
                return submission.withDefect(e.getMessage());
            }
            handIns.add(submission.name(), Receipt.undated(e.getMessage()));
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

    /** The choice among the commits of what is checked out. */
    private final class Choice {
        private final GitHistory git;
        private final boolean atDeadline;
        private final Commit head;
        private final CodeHistory history;
        private final HandoutCommits handout;

        Choice(GitHistory git, boolean atDeadline) throws IOException {
            this.git = git;
            this.atDeadline = atDeadline;
            head = git.head();
            history = new CodeHistory(git, code);
            handout = new HandoutCommits(git, history, List.of(head), shared);
        }

        Submission latest() throws IOException {
            Commit last = lastBefore(Instant.MAX).get(0);
            boolean isCommit = atDeadline
                    || CloneFolder.isBare(submission)
                    || !last.equals(head) && code.hashOf(submission).equals(history.codeOf(head));
            Submission graded = isCommit ? snapshot(last) : submission;
            boolean skipsHead = isCommit && !last.equals(head);
            if (skipsHead) {
                notices().published(head);
            }
            Commit handIn = course.late().isPresent() ? handInOf(code.hashOf(graded), last) : last;
            DueTime due = due();
            Optional<String> note = Optional.of("graded " + due.text(last)).filter(any -> atDeadline || skipsHead);
            Optional<LocalDateTime> time = due.lastMinute().map(any -> due.local(handIn.time()));
            handIns.add(submission.name(), new Receipt(time, false, note, Optional.empty()));
            try {
                checkOrigin(handIn, Instant.MAX, commit -> code.hashOf(graded).equals(history.codeOf(commit)));
            } catch (UnusableException e) {
                notices().incomplete(e);
            }
            notices().checkLatest(handIn);
            return graded;
        }

        private Commit handInOf(String hash, Commit last) throws IOException {
            Optional<Commit> committed = history.handInOf(hash, due().end(), handout::mayBeGraded);
            if (committed.isEmpty()) {
                notices().uncommitted();
                committed = history.handInOf(history.codeOf(last), due().end(), handout::mayBeGraded);
            }
            return committed.orElseThrow();
        }

        Submission atDueTime() throws IOException {
            DueTime due = due();
            Instant end = due.end();
            List<Commit> tips =
                    git.lastWhere(List.of(head), commit -> commit.time().isBefore(end));
            List<Commit> later = git.ancestorsOf(List.of(head)).stream()
                    .filter(commit -> !commit.time().isBefore(end))
                    .toList();
            if (later.size() > LATER_COMMITS_MAX) {
                throw new UnusableException("has more than " + LATER_COMMITS_MAX + " commits after the deadline");
            }
            List<Commit> latest = tips;
            boolean changedLater = !later.isEmpty();
            boolean mergedLater = false;
            Optional<UnusableException> obstacle = Optional.empty();
            try {
                latest = lastBefore(end);
                if (!latest.isEmpty()) {
                    Commit chosen = latest.get(0);
                    if (handout.mayBeGraded(tips.get(0))) {
                        mergedLater = !chosen.equals(tips.get(0)) && !handout.gave(chosen);
                    } else {
                        notices().published(tips.get(0));
                    }
                    changedLater = isChangedAfter(chosen);
                    checkOrigin(chosen, end, chosen::equals);
                }
                if (changedLater) {
                    notices().checkRebased(later);
                }
                notices().checkAtDueTime(latest);
            } catch (UnusableException e) {
                obstacle = Optional.of(e);
            }
            Commit commit = latest.stream()
                    .findFirst()
                    .orElseThrow(() -> new UnusableException(
                            "has no commit before the deadline, " + due.text(end.minusSeconds(1))));
            Submission graded = snapshot(commit);
            obstacle.ifPresent(notices()::incomplete);
            addReceipt(commit, later.size(), changedLater, mergedLater);
            return graded;
        }

        private boolean isChangedAfter(Commit commit) throws IOException {
            return !history.codeOf(lastBefore(Instant.MAX).get(0)).equals(history.codeOf(commit));
        }

        private void addReceipt(Commit commit, int laterCommits, boolean changedLater, boolean mergedLater) {
            String note = "graded " + due().text(commit)
                    + (mergedLater ? ", from a branch that was merged after the deadline" : "")
                    + (laterCommits == 0 ? "" : "; later commits, which are not graded: " + laterCommits);
            Optional<String> remedy = Optional.of("to accept the late work, set days or until in --adjust")
                    .filter(any -> changedLater);
            handIns.add(
                    submission.name(),
                    new Receipt(Optional.of(due().local(commit.time())), false, Optional.of(note), remedy));
        }

        /** The last commits before the end that may be graded, one for each code. The first counts. */
        private List<Commit> lastBefore(Instant end) throws IOException {
            return lastBefore(end, any -> false);
        }

        private List<Commit> lastBefore(Instant end, GitHistory.Condition skipped) throws IOException {
            List<Commit> tips = git.lastWhere(
                    List.of(head),
                    commit -> commit.time().isBefore(end) && handout.mayBeGraded(commit) && !skipped.test(commit));
            return tips.size() > 1 ? history.latestOf(tips) : tips;
        }

        /** Lists graded code that may be the instructor's answer, with what would be graded without it. */
        private void checkOrigin(Commit handIn, Instant end, GitHistory.Condition hasGradedCode) throws IOException {
            if (followsSharedSources(handIn) && hasSharedCode(handIn) && hasGradedCode.test(handIn)) {
                listShared(history.originOf(handIn), end);
            } else if (isLateBeforeUpdate(handIn)) {
                Commit late = history.originOf(handIn);
                Commit without = lastBefore(end, this::isLateBeforeUpdate).get(0);
                notices().precedesUpdate(late, without, !handout.hasPulledCode(without));
                // An answer may also have replaced the learner's own late work.
                for (Commit parent : git.parentsOf(late)) {
                    if (isLateBeforeUpdate(parent)) {
                        notices().precedesUpdate(late, parent, false);
                    }
                }
            }
        }

        private void listShared(Commit origin, Instant end) throws IOException {
            notices().shared(origin, lastBefore(end, this::hasSharedCode).get(0));
            if (hasLateCode(origin)) {
                // A late answer may have replaced the work of partners who are not entered as a team.
                Commit punctual = lastBefore(end, this::hasLateCode).get(0);
                Commit replaced = lastBefore(
                                end, commit -> history.originOf(commit).equals(origin))
                        .get(0);
                for (Commit work : new LinkedHashSet<>(List.of(punctual, replaced))) {
                    if (hasSharedCode(work)) {
                        notices().shared(origin, work);
                    }
                }
            }
        }

        /** Compares ids only, which spares most clones the search through older code. A blobless clone has none. */
        private boolean followsSharedSources(Commit commit) throws IOException {
            return !git.lastWhere(List.of(commit), older -> isSharedEdit(older) && history.touchesSources(older))
                    .isEmpty();
        }

        private boolean hasSharedCode(Commit commit) throws IOException {
            return isSharedEdit(history.originOf(commit));
        }

        private boolean isSharedEdit(Commit commit) {
            return commit.isEdit()
                    && shared.holdersOf(commit).stream()
                            .anyMatch(other -> !handIns.isSameTeam(submission.name(), other));
        }

        /** Such code may be an answer that only this learner has got. */
        private boolean isLateBeforeUpdate(Commit commit) throws IOException {
            return handout.isLearnersDespiteUpdate(commit) && hasLateCode(commit);
        }

        private boolean hasLateCode(Commit commit) throws IOException {
            Commit origin = history.originOf(commit);
            return origin.isEdit() && deadline().lateDays(origin.time()) > 0;
        }

        private DueTime deadline() {
            return new DueTime(course, course.due().map(Deadline::lastMinute));
        }

        private DueTime due() {
            return new DueTime(
                    course,
                    handIns.dueTimeOf(submission.name(), course.due())
                            .filter(any -> atDeadline || course.late().isPresent()));
        }

        private CloneNotices notices() {
            return new CloneNotices(Clone.this, due(), git, history);
        }
    }
}
