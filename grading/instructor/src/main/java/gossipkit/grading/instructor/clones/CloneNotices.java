package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.versions.OtherVersion;
import gossipkit.grading.gradebook.versions.Version;
import gossipkit.grading.instructor.clones.AcceptedCommits.Listed;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the commits and dates of a clone that do not count, but that the instructor might accept. */
record CloneNotices(
        ClonedSubmission repository,
        DueTime due,
        GitHistory git,
        CodeHistory history,
        CodeOrigin origin,
        AcceptedCommits accepted) {

    /** A checkout is not advised, since it would break the next pull and hide the next lab's work. */
    private static final String SET_MARK = "enter the other mark as mark in --adjust";

    /** @param late the commits after the due time, in the history of what is checked out */
    void check(Commit newest, List<Commit> late) throws IOException {
        if (git.isShallow() && newest.isByKit()) {
            addNotice(
                    Notice.Kind.OTHER_WORK,
                    "the graded code came with the handout, and a shallow clone does not show when",
                    "run git fetch --unshallow in it");
        }
        try {
            Optional<Commit> inTime = checkBranches(newest);
            checkRedated(late);
            for (Listed listed : accepted.all()) {
                if (inTime.isEmpty() || !history.codeOf(inTime.get()).equals(history.codeOf(listed.commit()))) {
                    checkMerge(listed.commit());
                }
            }
        } catch (UnusableException e) {
            addNotice(
                    Notice.Kind.OTHER_WORK,
                    "merged or rebased work may have been missed, since " + e.getMessage(),
                    "look through the clone's branches, and set mark in --adjust");
        }
    }

    /** Lists newer work on other branches, and returns that which was in time. */
    private Optional<Commit> checkBranches(Commit newest) throws IOException {
        CloneBranches branches = new CloneBranches(git, history, repository.shared(), origin);
        Commit first = accepted.all().get(0).commit();
        String inTimeCode = due.lateDays(first.time()) == 0 ? history.codeOf(first) : GradedCodeHasher.NONE;
        Optional<Commit> inTime = branches.newestOtherThan(inTimeCode, due.end());
        if (inTime.isPresent()) {
            addWork(inTime.get(), branches.placeOf(inTime.get()).orElse("replaced by older code"));
        }
        Instant end = repository.typedDays().isPresent() ? Instant.MAX : due.endOfDay(repository.daysAllowed());
        // An instructor who has checked out a single commit has decided against late work.
        if (end.isAfter(due.end()) && !git.isDetached()) {
            Optional<Commit> late = branches.newestOtherThan(history.codeOf(newest), end)
                    .filter(work -> due.lateDays(work.time()) > 0
                            && branches.placeOf(work).isPresent());
            if (late.isPresent()) {
                addWork(late.get(), branches.placeOf(late.get()).orElseThrow());
            }
        }
        return inTime;
    }

    private void addWork(Commit work, String place) throws IOException {
        long days = due.lateDays(work.time());
        boolean countsAnyway = accepted.withCode(history.codeOf(work))
                .filter(same -> due.lateDays(same.commit().time()) <= days)
                .isPresent();
        if (!countsAnyway) {
            String text = due.text(work) + " does not count, since it is " + place;
            addOther(work, days, new Notice(Notice.Kind.OTHER_WORK, text, "to count it, " + SET_MARK));
        }
    }

    /** Lists the last change of the code that was written on the earliest day, and that costs more late days now. */
    private void checkRedated(List<Commit> late) throws IOException {
        List<Commit> redated = late.stream()
                .filter(commit -> due.lateDays(commit.written()) < due.lateDays(commit.time())
                        && due.lateDays(commit.time()) <= repository.daysAllowed())
                .sorted(Comparator.comparing(commit -> due.lateDays(commit.written())))
                .toList();
        for (Commit commit : redated) {
            if (origin.isOwnChange(commit)) {
                String cause = commit.kind() == Commit.Kind.MISDATED
                        ? ", but follows a commit with a later date"
                        : ", and probably rebased or amended";
                String text = due.text(commit) + " was first written on " + due.text(commit.written()) + cause
                        + ". The later date counts";
                addOther(commit, due.lateDays(commit.written()), extensionNotice(text, "to accept it", commit));
                return;
            }
        }
    }

    /** Lists late code that first appears in a merge. If a squashed branch was deleted, only the subject reveals it. */
    private void checkMerge(Commit commit) throws IOException {
        boolean isSquash = commit.kind() == Commit.Kind.SQUASH;
        boolean isMerge = isSquash || commit.parents().size() > 1;
        if (isMerge && due.lateDays(commit.time()) > 0 && history.changesCode(commit)) {
            String text =
                    "late code first appears in a " + (isSquash ? "squash merge, " : "merge, ") + due.text(commit);
            addOther(commit, 0, extensionNotice(text, "if the merged work was on time", commit));
        }
    }

    private Notice extensionNotice(String text, String condition, Commit commit) {
        return new Notice(Notice.Kind.HAND_IN, text, condition + ", " + due.extensionTo(commit));
    }

    /** Lists the learner's earlier work beside each version that counts although it may be somebody else's. */
    void checkAuthorship(Map<Listed, Version> versions) throws IOException {
        for (Map.Entry<Listed, Version> version : versions.entrySet()) {
            Commit commit = version.getKey().commit();
            Optional<Commit> own = origin.ownWorkBefore(commit, commit.time().plusSeconds(1));
            if (own.isPresent()) {
                Commit end = history.originOf(own.get());
                Notice notice = new Notice(
                        Notice.Kind.VERSION,
                        "the graded code is from " + due.text(history.originOf(commit)) + ", "
                                + origin.doubtAbout(commit).orElseThrow() + ", so the code counts as the learner's",
                        "if the learner's work ends with " + due.text(end) + ", " + SET_MARK);
                add(new OtherVersion(
                        repository.snapshot(own.get()),
                        due.lateDays(end.time()),
                        notice,
                        Optional.of(version.getValue().code().name())));
            }
        }
    }

    void addUncommittedCode() {
        if (repository.typedDays().isEmpty()) {
            addNotice(
                    Notice.Kind.HAND_IN,
                    "no commit has the code that is in the folder, so it has the time of the last commit",
                    HandInTracker.ENTER_DAYS);
        }
    }

    private void addOther(Commit commit, long lateDays, Notice notice) throws IOException {
        add(new OtherVersion(repository.snapshot(commit), lateDays, notice, Optional.empty()));
    }

    private void add(OtherVersion version) {
        repository.gradebook().versions().addOther(repository.submission().name(), version);
    }

    private void addNotice(Notice.Kind kind, String text, String remedy) {
        repository.gradebook().handIns().addNotice(repository.submission().name(), new Notice(kind, text, remedy));
    }
}
