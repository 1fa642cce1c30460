package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.versions.CloneVersions;
import gossipkit.grading.gradebook.versions.Doubt;
import gossipkit.grading.gradebook.versions.Version;
import gossipkit.grading.instructor.clones.AcceptedCommits.Listed;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the versions of a clone among which the gradebook chooses, and dates them. */
final class CommitChoice {

    private static final int LATE_COMMITS_MAX = 20_000;

    private static final Doubt SHARED = new Doubt(
            "a clone of another team has its code too",
            "if the authors are one team, use --groups. Otherwise set mark in --adjust");

    private final ClonedSubmission repository;
    private final GitHistory git;
    private final Commit head;
    private final DueTime due;
    private final CodeHistory history;
    private final HandoutCommits handout;
    private final CodeOrigin origin;
    private final AcceptedCommits accepted;
    private final CloneNotices notices;

    /** The hash of the code in the working tree; empty if only commits count. */
    private final Optional<String> codeInFolder;

    CommitChoice(ClonedSubmission repository, GitHistory git) throws IOException {
        this.repository = repository;
        this.git = git;
        head = git.head();
        due = repository.due();
        history = new CodeHistory(git, repository.code());
        handout = new HandoutCommits(git, history, List.of(head), repository.shared());
        GradableCommits commits = new GradableCommits(git, head, history, handout);
        origin = new CodeOrigin(repository, commits);
        accepted = new AcceptedCommits(commits, origin, due);
        notices = new CloneNotices(repository, due, git, history, origin, accepted);
        codeInFolder = Optional.of(repository.submission())
                .filter(clone -> !repository.atDeadline() && !CloneFolder.isBare(clone))
                .map(repository.code()::hashOf);
    }

    CloneVersions versions() throws IOException {
        List<Commit> late = lateCommits();
        addAcceptedDays(late);
        Listed newest = accepted.addNewest();
        Map<Listed, Version> versions = new LinkedHashMap<>();
        for (Listed listed : accepted.all()) {
            versions.put(listed, versionOf(listed));
        }
        notices.checkAuthorship(versions);
        notices.check(newest.commit(), late);
        List<Version> all = new ArrayList<>(versions.values());
        all.addAll(rebasedVersions(late));
        return withFolder(new CloneVersions(all, versions.get(newest), repository.daysAllowed()));
    }

    private List<Commit> lateCommits() throws IOException {
        List<Commit> late = git.ancestorsOf(List.of(head)).stream()
                .filter(commit -> !commit.time().isBefore(due.end()))
                .toList();
        // The kit's commits have a fixed date, so only their parents tell when they were made.
        if (git.isShallow() && due.lastMinute().isPresent() && (!late.isEmpty() || head.isByKit())) {
            throw new UnusableException("is a shallow clone, without its history: run git fetch --unshallow in it");
        }
        if (late.size() > LATE_COMMITS_MAX) {
            throw new UnusableException("has more than " + LATE_COMMITS_MAX + " commits after the deadline");
        }
        return late;
    }

    /** Day 0, and each accepted late day that has a commit. After a day that costs everything, only old code can win. */
    private void addAcceptedDays(List<Commit> late) throws IOException {
        long lastDay = Math.max(repository.typedDays().orElse(0L), repository.daysAllowed());
        NavigableSet<Long> days = new TreeSet<>(List.of(0L));
        late.forEach(commit -> days.add(due.lateDays(commit.time())));
        long previous = 0;
        for (long day : days.headSet(lastDay, true)) {
            if (due.policy().costsEverything(previous)) {
                accepted.addRestoredOn(day);
            } else {
                accepted.addLastOf(day);
            }
            previous = day;
        }
    }

    private Version versionOf(Listed listed) throws IOException {
        Commit commit = listed.commit();
        Submission code = commit.equals(head) && codeInFolder.equals(Optional.of(history.codeOf(head)))
                ? repository.submission().named(repository.nameOf(commit.id().name()))
                : repository.snapshot(commit);
        return new Version(
                code,
                due.text(commit) + ", " + listed.reason(),
                timeOf(commit),
                due.lateDays(commit.time()),
                listed.day(),
                hasWork(commit),
                origin.mayBeSolution(commit) ? Optional.of(SHARED) : Optional.empty());
    }

    /**
     * For each accepted day, the last code that was first written then, but that git dates after all accepted days.
     * Only the instructor can tell a late rebase from late work in an amended commit.
     */
    private Collection<Version> rebasedVersions(List<Commit> late) throws IOException {
        Map<Long, Version> byDay = new TreeMap<>();
        for (Commit commit : late) {
            long day = due.lateDays(commit.written());
            if (day <= repository.daysAllowed()
                    && due.lateDays(commit.time()) > repository.daysAllowed()
                    && !byDay.containsKey(day)
                    && origin.isOwnChange(commit)
                    && !isAcceptedByDays(commit)) {
                Doubt doubt = new Doubt(
                        "git dates it too late, as after a rebase or an amendment",
                        "to accept it, " + due.extensionTo(commit) + ". Otherwise set mark");
                byDay.put(
                        day,
                        new Version(
                                repository.snapshot(commit),
                                due.text(commit) + ", first written on " + due.text(commit.written()),
                                Optional.of(due.local(commit.written())),
                                day,
                                day,
                                history.hasWork(commit),
                                Optional.of(doubt)));
            }
        }
        return byDay.values();
    }

    private boolean isAcceptedByDays(Commit commit) throws IOException {
        return repository.typedDays().isPresent()
                && (due.lateDays(commit.time()) <= repository.typedDays().get()
                        || accepted.withCode(history.codeOf(commit)).equals(Optional.of(accepted.addNewest())));
    }

    /** A clone's only version is marked in any case. It matters only whether the kit handed out that very code. */
    private boolean hasWork(Commit commit) throws IOException {
        if (accepted.all().size() > 1) {
            return history.hasWork(commit);
        }
        try {
            return !handout.hasPulledCode(commit) || !history.isHandedOut(commit);
        } catch (UnusableException lacksHandoutsFiles) {
            // A blobless clone has only today's files, so these differ from the handout's.
            return true;
        }
    }

    /** A folder that a learner has sent, or that the instructor has edited, may have code that no commit has. */
    private CloneVersions withFolder(CloneVersions committed) throws IOException {
        if (codeInFolder.isEmpty() || codeInFolder.get().equals(history.codeOf(head))) {
            return committed;
        }
        if (due.lastMinute().isEmpty()) {
            return new CloneVersions(List.of(folderVersion()), folderVersion(), 0);
        }
        if (accepted.withCode(codeInFolder.get()).isPresent()) {
            return committed;
        }
        notices.addUncommittedCode();
        return committed.withNewest(folderVersion());
    }

    private Version folderVersion() {
        return new Version(
                repository.submission().named(repository.nameOf("folder")),
                "the code in the folder, which is not committed",
                timeOf(head),
                due.lateDays(head.time()),
                due.lateDays(head.time()),
                true,
                Optional.empty());
    }

    private Optional<LocalDateTime> timeOf(Commit commit) {
        return due.lastMinute().map(any -> due.local(commit.time()));
    }
}
