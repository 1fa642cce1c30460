package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

    private final boolean hasSharedLateCommit;

    CodeOrigin(ClonedSubmission repository, GradableCommits commits) throws IOException {
        this.repository = repository;
        this.commits = commits;
        history = commits.history();
        deadline = repository.due().ofCourse();
        hasSharedLateCommit = commits.git().ancestorsOf(List.of(commits.head())).stream()
                .anyMatch(commit -> isLate(commit) && isSharedEdit(commit));
    }

    /** Whether the code may be a solution, and too many clones have it to be the work of partners. */
    boolean isPublished(Commit commit) throws IOException {
        return mayBeSolution(commit)
                && repository.shared().countCheckoutsWith(history.originOf(commit)) >= HandoutCommits.CLONES_MIN;
    }

    /** Whether the code is shared and late, and builds on no work from before the deadline, as that of partners does. */
    boolean mayBeSolution(Commit commit) throws IOException {
        if (!hasSharedLateCommit || !isLate(commit) || !hasLateCode(commit) || !hasSharedCode(commit)) {
            return false;
        }
        for (Commit inTime : commits.git().lastWhere(List.of(history.originOf(commit)), older -> !isLate(older))) {
            if (history.hasWork(inTime)) {
                return false;
            }
        }
        return true;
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
