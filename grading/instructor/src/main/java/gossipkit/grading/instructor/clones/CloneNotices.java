package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.handin.OtherVersion;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Adds notices for a submitted git clone in which the instructor might count another commit or hand-in date. */
record CloneNotices(ClonedSubmission repository, DueTime due, GitHistory git, CodeHistory history) {

    private static final String UNSHALLOW = "run git fetch --unshallow in it";

    /** A checkout is not advised, since it would break the next pull and hide the next lab's work. */
    private static final String SET_MARK = "enter the other mark as mark in --adjust";

    /** Adds the notices for a clone whose latest code is graded. That commit gives the hand-in time. */
    void checkLatest(Commit graded) throws IOException {
        try {
            boolean isLate = due.lateDays(graded.time()) > 0;
            boolean isLateByRedating = isLate && checkLateDate(graded);
            if (git.isShallow() && graded.isByKit()) {
                addOtherWorkNotice(
                        "the graded code came with the handout, and a shallow clone does not show when", UNSHALLOW);
            }
            CloneBranches branches = new CloneBranches(git, history, repository.shared());
            String hash = history.codeOf(graded);
            if (isLate && !isLateByRedating) {
                checkSquash(graded, branches.find(hash, due.endOfGrace()));
            }
            Optional<Commit> onTime = branches.newestOtherThan(hash, due.endOfGrace());
            if (onTime.isPresent()) {
                Commit work = onTime.get();
                if (isLate || branches.placeOf(work).isEmpty()) {
                    addReplacedWork(work, isLate);
                } else {
                    addNewerWork(work, branches);
                }
            }
            // An instructor who has checked out a single commit has decided against late work.
            // "Typed days" are late days that the instructor has entered in --adjust.
            if (!git.isDetached()) {
                Optional<Commit> late = branches.newestOtherThan(
                                hash,
                                repository
                                                .handIns()
                                                .hasTypedDays(
                                                        repository.submission().name())
                                        ? Instant.MAX
                                        : due.endOfLateDays())
                        .filter(work -> due.lateDays(work.time()) > 0
                                && branches.placeOf(work).isPresent());
                if (late.isPresent()) {
                    addNewerWork(late.get(), branches);
                }
            }
        } catch (UnusableException e) {
            addSearchFailed(e);
        }
    }

    /** @param onTime the last on-time commit of each merged branch; the first in the list is graded */
    void checkAtDueTime(List<Commit> onTime) throws IOException {
        String hash = onTime.isEmpty() ? GradedCodeHasher.NONE : history.codeOf(onTime.get(0));
        if (onTime.size() > 1) {
            addUngradedWork(
                    onTime.get(1),
                    due.text(onTime.get(1))
                            + " is also on time, but is not graded: its branch was merged after the deadline");
        }
        CloneBranches branches = new CloneBranches(git, history, repository.shared());
        Optional<Commit> newer = branches.newestOtherThan(hash, due.end())
                .filter(work -> onTime.size() < 2 || branches.placeOf(work).isPresent());
        if (newer.isPresent()) {
            addNewerWork(newer.get(), branches);
        }
        Optional<Commit> inGrace = branches.newestOtherThan(hash, due.endOfGrace())
                .filter(work -> !work.time().isBefore(due.end()));
        if (inGrace.isPresent()) {
            Commit work = inGrace.get();
            String text = due.text(work) + " is within the grace, which --at-deadline leaves out";
            if (branches.placeOf(work).isPresent()) {
                addUngradedWork(work, text);
            } else {
                addOtherWorkNotice(text, "to grade it, " + extensionAdvice(work));
            }
        }
    }

    /** Adds a notice for the first of the late commits that was written on time and changes the code. */
    void checkRebased(List<Commit> later) throws IOException {
        for (Commit commit : later) {
            if (!commit.isByKit() && commit.written().isBefore(due.end()) && history.changesCode(commit)) {
                addRedated(commit);
                return;
            }
        }
    }

    void addHandoutCodeSkipped(Commit skipped) throws IOException {
        Commit origin = history.originOf(skipped);
        String text = "the code of " + due.text(origin) + " counts as the handout's, so it is not graded";
        addForComparison(origin, new Notice(Notice.Kind.OTHER_WORK, text, "if it is the learner's own, " + SET_MARK));
    }

    /**
     * @param fallback the commit that would be graded if the late commit were the instructor's
     * @param wasPulledOver whether pulling the handout's update replaced that work, which must not lower the mark
     */
    void addLateBeforeUpdate(Commit late, Commit fallback, boolean wasPulledOver) throws IOException {
        String text = "the graded code is from " + due.text(late) + ", after the deadline and before an update."
                + " Fewer than five clones have it, so the code counts as the learner's";
        addDoubtfulOrigin(text, fallback, wasPulledOver);
    }

    /** @param fallback the commit that would be graded if the shared commit were the instructor's */
    void addSharedCode(Commit origin, Commit fallback) throws IOException {
        String text = "the graded code is from " + due.text(origin) + ", which another clone has too."
                + " The kit cannot tell who wrote it, so the code counts as the learner's";
        addDoubtfulOrigin(text, fallback, true);
    }

    private void addDoubtfulOrigin(String text, Commit fallback, boolean countsIfBetter) throws IOException {
        String remedy = "if the learner's work ends with " + due.text(history.originOf(fallback)) + ", " + SET_MARK;
        OtherVersion version = versionOf(fallback, new Notice(Notice.Kind.VERSION, text, remedy), countsIfBetter);
        repository.handIns().addOtherVersion(repository.submission().name(), version);
    }

    void addUncommittedCode() {
        addDateNotice(
                "no commit has the code that is in the folder, so the time of the last commit's code counts",
                HandInTracker.ENTER_DAYS);
    }

    void addSearchFailed(UnusableException cause) {
        addOtherWorkNotice(
                "merged or rebased work may have been missed, since " + cause.getMessage(),
                "look through the clone's branches, and set mark in --adjust");
    }

    /** Adds notices on a late commit's date. Returns whether its author date would give fewer late days. */
    private boolean checkLateDate(Commit commit) {
        boolean isRedated = due.lateDays(commit.written()) < due.lateDays(commit.time());
        if (isRedated) {
            addRedated(commit);
        }
        if (commit.parents().size() > 1) {
            addMergeDate("merge", commit);
        }
        if (git.isShallow()) {
            addDateNotice(
                    "the code may be older than its hand-in time, since this is a shallow clone, without its history",
                    UNSHALLOW);
        }
        return isRedated;
    }

    /** Adds a notice on a squash merge. If the branch was deleted, only the commit's subject reveals it. */
    private void checkSquash(Commit late, Optional<Commit> onTime) {
        if (onTime.isPresent()) {
            addDateNotice(
                    "the code counts as late, but " + due.text(onTime.get())
                            + " had it on time, as before a squash merge",
                    "to accept it, " + extensionAdvice(late));
        } else if (late.kind() == Commit.Kind.SQUASH) {
            addMergeDate("squash merge", late);
        }
    }

    private void addMergeDate(String how, Commit commit) {
        addDateNotice(
                "the code first appears in a " + how + ", " + due.text(commit),
                "if the merged work was on time, " + extensionAdvice(commit));
    }

    private void addRedated(Commit commit) {
        String cause = commit.kind() == Commit.Kind.MISDATED
                ? ", but follows a commit with a later date"
                : ", and probably rebased or amended";
        addDateNotice(
                due.text(commit) + " was first written on " + due.text(commit.written()) + cause
                        + ". The later date counts",
                "to accept it, " + extensionAdvice(commit));
    }

    private void addReplacedWork(Commit work, boolean isLate) throws IOException {
        String text = (isLate ? "late" : "older") + " code replaces " + due.text(work) + ", which was on time";
        Notice notice = new Notice(
                Notice.Kind.OTHER_WORK, text, "to count that commit, " + SET_MARK + HandInTracker.OR_CONFIRM_DAYS);
        repository.handIns().addReplacedVersion(repository.submission().name(), versionOf(work, notice, false));
    }

    private void addNewerWork(Commit work, CloneBranches branches) throws IOException {
        addUngradedWork(
                work,
                "newer code is not graded: " + due.text(work) + " is "
                        + branches.placeOf(work).orElse("on a branch that was merged after the deadline"));
    }

    private void addUngradedWork(Commit work, String text) throws IOException {
        addForComparison(work, new Notice(Notice.Kind.OTHER_WORK, text, "to count it, " + SET_MARK));
    }

    private void addForComparison(Commit other, Notice notice) throws IOException {
        repository.handIns().addOtherVersion(repository.submission().name(), versionOf(other, notice, false));
    }

    /** Prepares another commit to be graded too, so that the notice can compare the two scores. */
    private OtherVersion versionOf(Commit commit, Notice notice, boolean countsIfBetter) throws IOException {
        Submission files;
        try {
            files = repository.snapshot(commit);
        } catch (UnusableException e) {
            files = repository.submission().withDefect(e.getMessage());
        }
        // No real submission has a slash in its name.
        String name = files.name() + "/" + commit.id().name();
        Instant time = history.originOf(commit).time();
        return new OtherVersion(
                new Submission(
                        name, files.learnerId(), files.folder(), files.uploads(), files.snapshot(), files.defect()),
                due.lastMinute().map(any -> due.lateDays(time)),
                notice,
                countsIfBetter);
    }

    private String extensionAdvice(Commit commit) {
        return "set until in --adjust to "
                + PlatformDate.text(due.local(commit.time()).truncatedTo(ChronoUnit.MINUTES));
    }

    private void addDateNotice(String text, String remedy) {
        repository
                .handIns()
                .addUnlessDaysAreTyped(repository.submission().name(), new Notice(Notice.Kind.HAND_IN, text, remedy));
    }

    private void addOtherWorkNotice(String text, String remedy) {
        repository
                .handIns()
                .addNotice(repository.submission().name(), new Notice(Notice.Kind.OTHER_WORK, text, remedy));
    }
}
