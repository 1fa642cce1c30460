package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.HandInReceipt;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/** Chooses the commit of a clone that is graded, and records when it was handed in. */
final class CommitChoice {

    private static final int LATER_COMMITS_MAX = 20_000;

    private final ClonedSubmission repository;
    private final Submission submission;
    private final GitHistory git;
    private final boolean atDeadline;
    private final Commit head;
    private final CodeHistory history;
    private final HandoutCommits handout;
    private final GradableCommits commits;
    private final DueTime due;
    private final CloneNotices notices;
    private final CodeOriginCheck originCheck;

    CommitChoice(ClonedSubmission repository, GitHistory git, boolean atDeadline) throws IOException {
        this.repository = repository;
        this.git = git;
        this.atDeadline = atDeadline;
        submission = repository.submission();
        head = git.head();
        history = new CodeHistory(git, repository.code());
        handout = new HandoutCommits(git, history, List.of(head), repository.shared());
        commits = new GradableCommits(git, head, history, handout);
        CourseTerms course = repository.course();
        due = new DueTime(
                course,
                repository
                        .handIns()
                        .dueTimeOf(submission.name(), course.due())
                        .filter(any -> atDeadline || course.late().isPresent()));
        notices = new CloneNotices(repository, due, git, history);
        originCheck = new CodeOriginCheck(repository, commits, notices);
    }

    /**
     * Chooses the newest work: the folder's files, or the last gradable commit with --at-deadline, in a bare clone, or
     * if the folder holds only code that the instructor published. The commit with the chosen code gives the time.
     */
    Submission latest() throws IOException {
        Commit last = commits.lastBefore(Instant.MAX).get(0);
        boolean gradesCommit = atDeadline
                || CloneFolder.isBare(submission)
                || !last.equals(head) && repository.code().hashOf(submission).equals(history.codeOf(head));
        Submission graded = gradesCommit ? repository.snapshot(last) : submission;
        boolean skipsHead = gradesCommit && !last.equals(head);
        if (skipsHead) {
            notices.addHandoutCodeSkipped(head);
        }
        Commit handIn = repository.course().late().isPresent()
                ? handInOf(repository.code().hashOf(graded), last)
                : last;
        Optional<String> note = Optional.of("graded " + due.text(last)).filter(any -> atDeadline || skipsHead);
        Optional<LocalDateTime> time = due.lastMinute().map(any -> due.local(handIn.time()));
        repository.handIns().add(submission.name(), new HandInReceipt(time, false, note, Optional.empty()));
        try {
            originCheck.check(
                    handIn,
                    Instant.MAX,
                    commit -> repository.code().hashOf(graded).equals(history.codeOf(commit)));
        } catch (UnusableException e) {
            notices.addSearchFailed(e);
        }
        notices.checkLatest(handIn);
        return graded;
    }

    private Commit handInOf(String hash, Commit last) throws IOException {
        Optional<Commit> committed = history.handInOf(hash, due.end(), handout::mayBeGraded);
        if (committed.isEmpty()) {
            notices.addUncommittedCode();
            committed = history.handInOf(history.codeOf(last), due.end(), handout::mayBeGraded);
        }
        return committed.orElseThrow();
    }

    /** Chooses the last gradable commit before the due time. If that search fails, takes the last on-time commit. */
    Submission atDueTime() throws IOException {
        Instant end = due.end();
        List<Commit> tips = git.lastWhere(List.of(head), commit -> commit.time().isBefore(end));
        List<Commit> later = git.ancestorsOf(List.of(head)).stream()
                .filter(commit -> !commit.time().isBefore(end))
                .toList();
        if (later.size() > LATER_COMMITS_MAX) {
            throw new UnusableException("has more than " + LATER_COMMITS_MAX + " commits after the deadline");
        }
        List<Commit> candidates = tips;
        boolean changedLater = !later.isEmpty();
        boolean mergedLater = false;
        Optional<UnusableException> searchFailure = Optional.empty();
        try {
            candidates = commits.lastBefore(end);
            if (!candidates.isEmpty()) {
                Commit chosen = candidates.get(0);
                if (handout.mayBeGraded(tips.get(0))) {
                    mergedLater = !chosen.equals(tips.get(0)) && !handout.suppliedCodeOf(chosen);
                } else {
                    notices.addHandoutCodeSkipped(tips.get(0));
                }
                changedLater = isChangedAfter(chosen);
                originCheck.check(chosen, end, chosen::equals);
            }
            if (changedLater) {
                notices.checkRebased(later);
            }
            notices.checkAtDueTime(candidates);
        } catch (UnusableException e) {
            searchFailure = Optional.of(e);
        }
        Commit commit = candidates.stream()
                .findFirst()
                .orElseThrow(() ->
                        new UnusableException("has no commit before the deadline, " + due.text(end.minusSeconds(1))));
        Submission graded = repository.snapshot(commit);
        searchFailure.ifPresent(notices::addSearchFailed);
        addReceipt(commit, later.size(), changedLater, mergedLater);
        return graded;
    }

    private boolean isChangedAfter(Commit commit) throws IOException {
        return !history.codeOf(commits.lastBefore(Instant.MAX).get(0)).equals(history.codeOf(commit));
    }

    private void addReceipt(Commit commit, int laterCommits, boolean changedLater, boolean mergedLater) {
        String note = "graded " + due.text(commit)
                + (mergedLater ? ", from a branch that was merged after the deadline" : "")
                + (laterCommits == 0 ? "" : "; later commits, which are not graded: " + laterCommits);
        Optional<String> remedy = Optional.of("to accept the late work, set days or until in --adjust")
                .filter(any -> changedLater);
        repository
                .handIns()
                .add(
                        submission.name(),
                        new HandInReceipt(Optional.of(due.local(commit.time())), false, Optional.of(note), remedy));
    }
}
