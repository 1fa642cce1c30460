package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The commits of a clone's checked-out branch that may be graded: those that are not updates of the handout. */
record GradableCommits(GitHistory git, Commit head, CodeHistory history, HandoutCommits handout) {

    /** The last gradable commits before {@code end}, one for each distinct version of the code. */
    List<Commit> lastBefore(Instant end, GitHistory.Condition skipped) throws IOException {
        List<Commit> tips = git.lastWhere(
                List.of(head),
                commit -> commit.time().isBefore(end) && handout.mayBeGraded(commit) && !skipped.test(commit));
        return tips.size() > 1 ? history.latestOf(tips) : tips;
    }
}
