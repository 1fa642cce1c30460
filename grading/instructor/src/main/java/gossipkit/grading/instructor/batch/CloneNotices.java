package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.search.GradedCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.instructor.batch.GitHistory.UnusableException;
import gossipkit.grading.instructor.classroom.handin.HandIns;
import gossipkit.grading.instructor.classroom.handin.Notice;
import gossipkit.grading.instructor.classroom.platform.PlatformDate;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Lists a clone in which another commit, or another date, could count. */
record CloneNotices(
        Submission submission,
        HandIns handIns,
        DueTime due,
        GitHistory git,
        CodeHistory history,
        CommitProvenance provenance) {

    private static final String UNSHALLOW = "run git fetch --unshallow in it";

    /** For a clone whose latest code is graded, at the time of that commit. */
    void checkLatest(Commit graded) throws IOException {
        try {
            boolean isLate = due.lateDays(graded.time()) > 0;
            boolean isExplained = isLate && checkLateDate(graded);
            if (git.isShallow() && graded.isByKit()) {
                otherWork("the graded code came with the handout, and a shallow clone does not show when", UNSHALLOW);
            }
            Branches branches = new Branches(git, history, provenance);
            String hash = history.codeOf(graded);
            if (isLate && !isExplained) {
                checkSquash(graded, branches.find(hash, due.endOfGrace()));
            }
            Optional<Commit> punctual = branches.newestOtherThan(hash, due.endOfGrace());
            punctual.ifPresent(work -> {
                if (isLate || branches.placeOf(work).isEmpty()) {
                    replaced(work, isLate);
                } else {
                    leftOut(work, branches);
                }
            });
            // An instructor who has checked out a single commit has decided against late work.
            if (!git.isDetached()) {
                branches.newestOtherThan(
                                hash, handIns.hasTypedDays(submission.name()) ? Instant.MAX : due.endOfLateDays())
                        .filter(work -> due.lateDays(work.time()) > 0
                                && branches.placeOf(work).isPresent())
                        .ifPresent(work -> leftOut(work, branches));
            }
        } catch (UnusableException e) {
            incomplete(e);
        }
    }

    /** @param punctual the last commits before the due time that were merged, of which the first is graded */
    void checkAtDueTime(List<Commit> punctual) throws IOException {
        String hash = punctual.isEmpty() ? GradedCode.NONE : history.codeOf(punctual.get(0));
        if (punctual.size() > 1) {
            otherWork(
                    due.text(punctual.get(1))
                            + " is also on time, but is not graded: its branch was merged after the deadline",
                    "to grade it, " + checkOut(punctual.get(1)));
        }
        Branches branches = new Branches(git, history, provenance);
        branches.newestOtherThan(hash, due.end())
                .filter(work -> punctual.size() < 2 || branches.placeOf(work).isPresent())
                .ifPresent(work -> leftOut(work, branches));
        branches.newestOtherThan(hash, due.endOfGrace())
                .filter(work -> !work.time().isBefore(due.end()))
                .ifPresent(work -> otherWork(
                        due.text(work) + " is within the grace, which --at-deadline leaves out",
                        "to grade it, " + extend(work)
                                + (branches.placeOf(work).isPresent() ? ", and " + checkOut(work) : "")));
    }

    /** Lists the first of those late commits that was written on time and changes the code. */
    void checkRebased(List<Commit> later) throws IOException {
        for (Commit commit : later) {
            if (!commit.isByKit() && commit.written().isBefore(due.end()) && history.changesCode(commit)) {
                redated(commit);
                return;
            }
        }
    }

    void published(Commit skipped) throws IOException {
        Commit origin = history.originOf(skipped);
        otherWork(
                "the code of " + due.text(origin) + " probably came with the handout, so it is not graded",
                "if it is the learner's own, " + checkOut(origin));
    }

    void precedesUpdate(Commit graded) throws IOException {
        handIns.addNotice(
                submission.name(),
                new Notice(
                        Notice.Kind.VERSION,
                        "the graded code is from " + due.text(history.originOf(graded))
                                + ". A later update of the handout probably ran in the learner's repository,"
                                + " so the code counts as the learner's",
                        "if that commit is yours, set mark in --adjust"));
    }

    void uncommitted() {
        date(
                "no commit has the code that is in the folder, so the time of the last commit's code counts",
                HandIns.ENTER_DAYS);
    }

    void incomplete(UnusableException cause) {
        otherWork(
                "merged or rebased work may have been missed, since " + cause.getMessage(),
                "look through the clone's branches, and set mark in --adjust");
    }

    /** Returns whether the commit was written earlier than it counts. */
    private boolean checkLateDate(Commit commit) {
        boolean isRedated = due.lateDays(commit.written()) < due.lateDays(commit.time());
        if (isRedated) {
            redated(commit);
        }
        if (commit.parents().size() > 1) {
            merged("merge", commit);
        }
        if (git.isShallow()) {
            date(
                    "the code may be older than its hand-in time, since this is a shallow clone, without its history",
                    UNSHALLOW);
        }
        return isRedated;
    }

    /** Once the squashed branch is deleted, only the commit's subject tells of it. */
    private void checkSquash(Commit late, Optional<Commit> punctual) {
        if (punctual.isPresent()) {
            date(
                    "the code counts as late, but " + due.text(punctual.get())
                            + " had it on time, as before a squash merge",
                    "to accept it, " + extend(late));
        } else if (late.kind() == Commit.Kind.SQUASH) {
            merged("squash merge", late);
        }
    }

    private void merged(String how, Commit commit) {
        date(
                "the code first appears in a " + how + ", " + due.text(commit),
                "if the merged work was on time, " + extend(commit));
    }

    private void redated(Commit commit) {
        String cause = commit.kind() == Commit.Kind.MISDATED
                ? ", but follows a commit with a later date"
                : ", and probably rebased or amended";
        date(
                due.text(commit) + " was first written on " + due.text(commit.written()) + cause
                        + ". The later date counts",
                "to accept it, " + extend(commit));
    }

    private void replaced(Commit work, boolean isLate) {
        handIns.addUnlessDaysAreTyped(
                submission.name(),
                new Notice(
                        Notice.Kind.OTHER_WORK,
                        (isLate ? "late" : "older") + " code replaces " + due.text(work) + ", which was on time",
                        "to grade that commit, " + checkOut(work) + HandIns.OR_CONFIRM_DAYS));
    }

    private void leftOut(Commit work, Branches branches) {
        otherWork(
                "newer code is not graded: " + due.text(work) + " is "
                        + branches.placeOf(work).orElse("on a branch that was merged after the deadline"),
                "to grade it, " + checkOut(work));
    }

    private String checkOut(Commit commit) {
        return "run git " + (CloneFolder.isBare(submission) ? "update-ref --no-deref HEAD " : "checkout ")
                + commit.id().abbreviate(12).name() + " in the clone";
    }

    private String extend(Commit commit) {
        return "set until in --adjust to "
                + PlatformDate.text(due.local(commit.time()).truncatedTo(ChronoUnit.MINUTES));
    }

    private void date(String text, String remedy) {
        handIns.addUnlessDaysAreTyped(submission.name(), new Notice(Notice.Kind.HAND_IN, text, remedy));
    }

    private void otherWork(String text, String remedy) {
        handIns.addNotice(submission.name(), new Notice(Notice.Kind.OTHER_WORK, text, remedy));
    }
}
