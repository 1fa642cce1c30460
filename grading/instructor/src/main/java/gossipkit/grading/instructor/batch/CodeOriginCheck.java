package gossipkit.grading.instructor.batch;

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

    /** Adds the notices for suspicious code. Each names the commit that would be graded without that code. */
    void check(Commit handIn, Instant end, GitHistory.Condition hasGradedCode) throws IOException {
        if (followsSharedSources(handIn) && hasSharedCode(handIn) && hasGradedCode.test(handIn)) {
            listShared(history.originOf(handIn), end);
        } else if (isLateBeforeUpdate(handIn)) {
            Commit late = history.originOf(handIn);
            Commit without = commits.lastBefore(end, this::isLateBeforeUpdate).get(0);
            notices.precedesUpdate(late, without, !handout.hasPulledCode(without));
            // An answer may also have replaced the learner's own late work.
            for (Commit parent : git.parentsOf(late)) {
                if (isLateBeforeUpdate(parent)) {
                    notices.precedesUpdate(late, parent, false);
                }
            }
        }
    }

    private void listShared(Commit origin, Instant end) throws IOException {
        notices.shared(origin, commits.lastBefore(end, this::hasSharedCode).get(0));
        if (hasLateCode(origin)) {
            // A late answer may have replaced the work of partners who are not entered as a team.
            Commit punctual = commits.lastBefore(end, this::hasLateCode).get(0);
            Commit replaced = commits.lastBefore(
                            end, commit -> history.originOf(commit).equals(origin))
                    .get(0);
            for (Commit work : new LinkedHashSet<>(List.of(punctual, replaced))) {
                if (hasSharedCode(work)) {
                    notices.shared(origin, work);
                }
            }
        }
    }

    /** A quick test by ids, which spares most clones the search through older code, which a blobless clone lacks. */
    private boolean followsSharedSources(Commit commit) throws IOException {
        return !git.lastWhere(List.of(commit), older -> isSharedEdit(older) && history.touchesSources(older))
                .isEmpty();
    }

    private boolean hasSharedCode(Commit commit) throws IOException {
        return isSharedEdit(history.originOf(commit));
    }

    private boolean isSharedEdit(Commit commit) {
        return commit.isEdit()
                && repository.shared().holdersOf(commit).stream()
                        .anyMatch(other -> !repository
                                .handIns()
                                .isSameTeam(repository.submission().name(), other));
    }

    /** Whether the code is late and precedes a handout update: it may be a solution that only this learner pulled. */
    private boolean isLateBeforeUpdate(Commit commit) throws IOException {
        return handout.isLearnersDespiteUpdate(commit) && hasLateCode(commit);
    }

    private boolean hasLateCode(Commit commit) throws IOException {
        Commit origin = history.originOf(commit);
        return origin.isEdit() && deadline.lateDays(origin.time()) > 0;
    }
}
