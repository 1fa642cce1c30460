package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.lab.Deadline;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;

/**
 * Adds a notice if the graded code of a clone may be a solution that the instructor has published. The signs are code
 * from a commit that clones of other teams have too ("shared"), and late code just before a handout update.
 */
final class CodeOriginCheck {

    private final ClonedSubmission repository;
    private final GradableCommits commits;
    private final CloneNotices notices;
    private final GitHistory git;
    private final CodeHistory history;
    private final HandoutCommits handout;
    private final DueTime deadline;

    CodeOriginCheck(ClonedSubmission repository, GradableCommits commits, CloneNotices notices) {
        this.repository = repository;
        this.commits = commits;
        this.notices = notices;
        git = commits.git();
        history = commits.history();
        handout = commits.handout();
        deadline = new DueTime(repository.course(), repository.course().due().map(Deadline::lastMinute));
    }

    /** Adds notices for suspicious code. Each names a <i>fallback</i>: the commit to grade without that code. */
    void check(Commit handIn, Instant end, GitHistory.Condition hasGradedCode) throws IOException {
        if (followsSharedSources(handIn) && hasSharedCode(handIn) && hasGradedCode.test(handIn)) {
            addSharedCodeNotices(history.originOf(handIn), end);
        } else if (isLateBeforeUpdate(handIn)) {
            Commit late = history.originOf(handIn);
            Commit fallback = commits.lastBefore(end, this::isLateBeforeUpdate).get(0);
            notices.addLateBeforeUpdate(late, fallback, !handout.hasPulledCode(fallback));
            // A published solution may also have replaced the learner's own late work.
            for (Commit parent : git.parentsOf(late)) {
                if (isLateBeforeUpdate(parent)) {
                    notices.addLateBeforeUpdate(late, parent, false);
                }
            }
        }
    }

    private void addSharedCodeNotices(Commit origin, Instant end) throws IOException {
        notices.addSharedCode(
                origin, commits.lastBefore(end, this::hasSharedCode).get(0));
        if (hasLateCode(origin)) {
            // A late solution may have replaced the work of partners who are not entered as a team.
            Commit onTime = commits.lastBefore(end, this::hasLateCode).get(0);
            Commit replaced = commits.lastBefore(
                            end, commit -> history.originOf(commit).equals(origin))
                    .get(0);
            for (Commit work : new LinkedHashSet<>(List.of(onTime, replaced))) {
                if (hasSharedCode(work)) {
                    notices.addSharedCode(origin, work);
                }
            }
        }
    }

    /** Whether a shared commit in the history changed a source. Compares only ids: a blobless clone lacks old files. */
    private boolean followsSharedSources(Commit commit) throws IOException {
        return !git.lastWhere(List.of(commit), older -> isSharedEdit(older) && history.touchesSources(older))
                .isEmpty();
    }

    private boolean hasSharedCode(Commit commit) throws IOException {
        return isSharedEdit(history.originOf(commit));
    }

    private boolean isSharedEdit(Commit commit) {
        return commit.isEdit()
                && repository.shared().clonesWith(commit).stream()
                        .anyMatch(other -> !repository
                                .handIns()
                                .isSameTeam(repository.submission().name(), other));
    }

    /** Whether the code is late and precedes a handout update: it may be a solution that only this learner pulled. */
    private boolean isLateBeforeUpdate(Commit commit) throws IOException {
        return handout.isOwnCodeBeforeUpdate(commit) && hasLateCode(commit);
    }

    private boolean hasLateCode(Commit commit) throws IOException {
        Commit origin = history.originOf(commit);
        return origin.isEdit() && deadline.lateDays(origin.time()) > 0;
    }
}
