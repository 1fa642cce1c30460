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
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A submission that is a git clone. Chooses the version to grade, and gives the gradebook its receipt. */
record Clone(
        Submission submission,
        CourseTerms course,
        GradedCode code,
        HandIns handIns,
        Unpacked unpacked,
        SharedCommits shared) {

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

    /** A second reader has its own limits, so that other commits cannot use up those of the graded one. */
    Submission snapshot(Commit commit) throws IOException {
        Path zip = unpacked.newFolder().resolve("commit.zip");
        zip.toFile().deleteOnExit();
        try (GitHistory second = new GitHistory(CloneFolder.gitFolderOf(submission));
                OutputStream out = Files.newOutputStream(zip)) {
            second.archive(commit, out);
        }
        return submission.withUploads(Map.of("commit.zip", zip));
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
            compareWithOtherClones(handIn);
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
                    compareWithOtherClones(chosen);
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
            List<Commit> tips =
                    git.lastWhere(List.of(head), commit -> commit.time().isBefore(end) && handout.mayBeGraded(commit));
            return tips.size() > 1 ? history.latestOf(tips) : tips;
        }

        /** An answer that no update of the handout follows looks like a learner's commit, but others have pulled it too. */
        private void compareWithOtherClones(Commit graded) throws IOException {
            Instant end = deadline().end();
            if (isLateBeforeUpdate(graded)) {
                List<Commit> without = git.lastWhere(
                        List.of(head),
                        commit -> (!atDeadline || !commit.time().isAfter(graded.time()))
                                && handout.mayBeGraded(commit)
                                && !isLateBeforeUpdate(commit));
                Commit late = history.originOf(graded);
                notices().precedesUpdate(late, history.latestOf(without).get(0));
                // An answer may also have replaced the learner's own late work.
                for (Commit parent : git.parentsOf(late)) {
                    if (isLateBeforeUpdate(parent)) {
                        notices().precedesUpdate(late, parent);
                    }
                }
            } else if (!handout.isEmpty() && !graded.time().isBefore(end)) {
                history.handInOf(history.codeOf(graded), end, handout::mayBeGraded)
                        .filter(first -> !first.time().isBefore(end))
                        .ifPresent(first -> handIns.addSource(submission.name(), due().text(first)));
            }
        }

        /** Such code may be an answer that only a few learners have pulled. */
        private boolean isLateBeforeUpdate(Commit commit) throws IOException {
            return handout.isLearnersDespiteUpdate(commit)
                    && deadline().lateDays(history.originOf(commit).time()) > 0;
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
