package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.function.IOFunction;

/** Records which clones of a batch have each commit, to tell a learner's own commits from shared ones. */
public final class SharedCommits {

    /** Limits the commits stored per call of {@link #recordClone}, so that huge histories do not fill the memory. */
    private static final int COMMITS_MAX = 20_000;

    // The keys are strings, which keeps a map fast even if forged ids all have one hash code.
    private final Map<String, Integer> checkoutsByCommit = new HashMap<>();
    private final Map<String, Set<String>> cloneNamesByCommit = new HashMap<>();

    public SharedCommits(List<Submission> clones) {
        clones.forEach(clone -> {
            Set<Commit> checkedOut = historyOf(clone, git -> Set.of(git.head()));
            checkedOut.forEach(commit -> checkoutsByCommit.merge(commit.id().name(), 1, Integer::sum));
            recordClone(clone, checkedOut);
            recordClone(clone, historyOf(clone, git -> git.places().keySet()));
        });
    }

    private void recordClone(Submission clone, Set<Commit> commits) {
        for (Commit commit : commits.stream().limit(COMMITS_MAX).toList()) {
            cloneNamesByCommit
                    .computeIfAbsent(commit.id().name(), first -> new HashSet<>())
                    .add(clone.name());
        }
    }

    /** Counts the clones that have the commit in the history of what is checked out. */
    int countCheckoutsWith(Commit commit) {
        return checkoutsByCommit.getOrDefault(commit.id().name(), 0);
    }

    /** The names of the clones that have the commit, checked out or not. */
    Set<String> clonesWith(Commit commit) {
        return cloneNamesByCommit.getOrDefault(commit.id().name(), Set.of());
    }

    private static Set<Commit> historyOf(Submission clone, IOFunction<GitHistory, Set<Commit>> tips) {
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(clone))) {
            return git.ancestorsOf(tips.apply(git));
        } catch (IOException | RuntimeException reportedWhenThatCloneIsRead) {
            return Set.of();
        }
    }
}
