package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which clones of a batch have a commit. Most batches never ask, so the clones are read on demand. */
final class SharedCommits {

    private final List<Submission> submissions;

    // The keys are text, which keeps a map fast even if made-up keys all have one hash code.
    private final Map<String, List<String>> clonesByCommit = new HashMap<>();
    private final Map<String, Integer> clonesByKitTree = new HashMap<>();
    private final Map<String, Set<String>> clonesByAuthor = new HashMap<>();

    SharedCommits(List<Submission> submissions) {
        this.submissions = submissions;
    }

    /** The names of the clones that have the commit in the history of what is checked out. */
    List<String> clonesWith(Commit commit) {
        readOnce();
        return clonesByCommit.getOrDefault(commit.id().name(), List.of());
    }

    /** Compares the files, since the kit's commit has another id in each repository that was made from a template. */
    int countClonesWithFilesOf(Commit ofKit) {
        readOnce();
        return clonesByKitTree.getOrDefault(ofKit.tree().name(), 0);
    }

    /** Whether the author has also committed to clones that lack this commit. A name that everybody uses says nothing. */
    boolean hasAuthorElsewhere(Commit commit) {
        int withCommit = Math.max(1, clonesWith(commit).size());
        Set<String> withAuthor = clonesByAuthor.getOrDefault(commit.author().toString(), Set.of());
        return clonesByAuthor.size() > 1 && withAuthor.size() > withCommit;
    }

    private void readOnce() {
        if (clonesByCommit.isEmpty()) {
            submissions.stream().filter(CloneFolder::isClone).forEach(this::read);
        }
    }

    private void read(Submission clone) {
        Set<Commit> commits = commitsOf(clone);
        for (Commit commit : commits) {
            clonesByCommit
                    .computeIfAbsent(commit.id().name(), first -> new ArrayList<>())
                    .add(clone.name());
            if (commit.isEdit()) {
                clonesByAuthor
                        .computeIfAbsent(commit.author().toString(), first -> new HashSet<>())
                        .add(clone.name());
            }
        }
        commits.stream()
                .filter(Commit::isByKit)
                .map(commit -> commit.tree().name())
                .distinct()
                .forEach(tree -> clonesByKitTree.merge(tree, 1, Integer::sum));
    }

    private static Set<Commit> commitsOf(Submission clone) {
        try (GitHistory git = new GitHistory(CloneFolder.gitFolderOf(clone))) {
            return git.ancestorsOf(List.of(git.head()));
        } catch (IOException | RuntimeException reportedWhenThatCloneIsRead) {
            return Set.of();
        }
    }
}
