package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether the code of a commit may be a solution that the instructor has published. The signs are code from a
 * commit that clones of other teams have too ("shared"), and late code just before a handout update.
 */
final class CodeOrigin {

    private final ClonedSubmission repository;
    private final GradableCommits commits;
    private final CodeHistory history;

    /** An extension does not change when a solution is published. */
    private final DueTime deadline;

    /** What the checked-out branch had at the deadline. A solution may be written early, and be merged later. */
    private final Set<Commit> atDeadline;

    private final boolean sharesLaterCommit;

    CodeOrigin(ClonedSubmission repository, GradableCommits commits) throws IOException {
        this.repository = repository;
        this.commits = commits;
        history = commits.history();
        deadline = repository.due().ofCourse();
        GitHistory git = commits.git();
        List<Commit> last = List.of(commits.head());
        while (!last.isEmpty() && isLate(last.get(0))) {
            last = git.parentsOf(last.get(0)).stream().limit(1).toList();
        }
        atDeadline = git.ancestorsOf(last);
        sharesLaterCommit = git.walk(List.of(commits.head()), atDeadline::contains).stream()
                .anyMatch(commit -> !atDeadline.contains(commit) && isSharedEdit(commit));
    }

    /** Whether the code may be a solution, and too many clones have it to be the work of partners. */
    boolean isPublished(Commit commit) throws IOException {
        return mayBeSolution(commit)
                && repository.shared().countCheckoutsWith(history.originOf(commit)) >= HandoutCommits.CLONES_MIN;
    }

    /** Whether the code is shared, came after the deadline, and builds on no earlier work, as that of partners does. */
    boolean mayBeSolution(Commit commit) throws IOException {
        if (!sharesLaterCommit || atDeadline.contains(commit) || !hasSharedCode(commit)) {
            return false;
        }
        Commit origin = history.originOf(commit);
        if (atDeadline.contains(origin)) {
            return false;
        }
        for (Commit inTime : commits.git().lastWhere(List.of(origin), atDeadline::contains)) {
            if (history.hasWork(inTime)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a person changed the code in this commit, and nothing suggests that it was the instructor. */
    boolean isOwnChange(Commit commit) throws IOException {
        return commit.isEdit() && history.changesCode(commit) && !mayBeSolution(commit);
    }

    /** Why the commit's code may not be the learner's own, if there is such a sign. */
    Optional<String> doubtAbout(Commit commit) throws IOException {
        if (isShared(commit)) {
            return Optional.of("which another clone has too. The kit cannot tell who wrote it");
        }
        return isLateBeforeUpdate(commit)
                ? Optional.of("after the deadline and before an update. Fewer than five clones have it")
                : Optional.empty();
    }

    /** The last commit before {@code end} that raises no such doubt; empty if the given commit raises none. */
    Optional<Commit> ownWorkBefore(Commit commit, Instant end) throws IOException {
        if (doubtAbout(commit).isEmpty()) {
            return Optional.empty();
        }
        GitHistory.Condition isDoubtful = isShared(commit) ? this::hasSharedCode : this::isLateBeforeUpdate;
        return commits.lastBefore(end, isDoubtful).stream().findFirst();
    }

    /** Whether doubtful code came from outside. If an update follows both commits, it ran in the learner's repository. */
    boolean mayHaveReplaced(Commit doubtful, Commit ownWork) throws IOException {
        return isShared(doubtful) || !commits.handout().hasPulledCode(ownWork);
    }

    private boolean isShared(Commit commit) throws IOException {
        return followsSharedSources(commit) && hasSharedCode(commit);
    }

    /** Whether a shared commit in the history changed a source. Compares only ids: a blobless clone lacks old files. */
    private boolean followsSharedSources(Commit commit) throws IOException {
        return !commits.git()
                .lastWhere(List.of(commit), older -> isSharedEdit(older) && history.touchesSources(older))
                .isEmpty();
    }

    private boolean hasSharedCode(Commit commit) throws IOException {
        return isSharedEdit(history.originOf(commit));
    }

    private boolean isSharedEdit(Commit commit) {
        return commit.isEdit()
                && repository.shared().clonesWith(commit).stream()
                        .anyMatch(other -> !repository
                                .gradebook()
                                .handIns()
                                .isSameTeam(repository.submission().name(), other));
    }

    /** Whether the code is late and precedes a handout update: it may be a solution that only this learner pulled. */
    private boolean isLateBeforeUpdate(Commit commit) throws IOException {
        return isLate(commit) && commits.handout().isOwnCodeBeforeUpdate(commit) && hasLateCode(commit);
    }

    private boolean hasLateCode(Commit commit) throws IOException {
        Commit origin = history.originOf(commit);
        return origin.isEdit() && isLate(origin);
    }

    private boolean isLate(Commit commit) {
        return deadline.lateDays(commit.time()) > 0;
    }
}
