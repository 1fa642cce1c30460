package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How many clones of a batch have a commit. Most batches never ask, so the clones are read on demand. */
final class SharedCommits {

    private final List<Submission> submissions;

    // The keys are text, which keeps a map fast even if made-up keys all have one hash code.
    private final Map<String, Integer> clonesByCommit = new HashMap<>();

    SharedCommits(List<Submission> submissions) {
        this.submissions = submissions;
    }

    /** Counts the clones that have the commit in the history of what is checked out. */
    int countClonesWith(Commit commit) {
        if (clonesByCommit.isEmpty()) {
            submissions.stream()
                    .filter(CloneFolder::isClone)
                    .flatMap(clone -> commitsOf(clone).stream())
                    .forEach(one -> clonesByCommit.merge(one.id().name(), 1, Integer::sum));
        }
        return clonesByCommit.getOrDefault(commit.id().name(), 0);
    }

    private static Set<Commit> commitsOf(Submission clone) {
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(clone))) {
            return git.ancestorsOf(List.of(git.head()));
        } catch (IOException | RuntimeException reportedWhenThatCloneIsRead) {
            return Set.of();
        }
    }
}
