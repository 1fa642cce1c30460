package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.instructor.batch.GitHistory.Commit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The commits that several clones of a batch have. Most batches never ask, so the clones are read on demand. */
final class SharedCommits {

    private final List<Submission> submissions;
    private final Map<Commit, Integer> clonesByCommit = new HashMap<>();

    SharedCommits(List<Submission> submissions) {
        this.submissions = submissions;
    }

    boolean contains(Commit commit) {
        if (clonesByCommit.isEmpty()) {
            submissions.stream()
                    .filter(CloneFolder::isClone)
                    .flatMap(clone -> commitsOf(clone).stream())
                    .forEach(one -> clonesByCommit.merge(one, 1, Integer::sum));
        }
        return clonesByCommit.getOrDefault(commit, 0) > 1;
    }

    private static Set<Commit> commitsOf(Submission clone) {
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(clone))) {
            return git.ancestorsOf(List.of(git.head()));
        } catch (IOException | RuntimeException reportedWhenThatCloneIsRead) {
            return Set.of();
        }
    }
}
