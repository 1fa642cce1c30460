package gossipkit.grading.instructor.clones;

import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Which clones of a batch have each commit, and in which each learner has written one. */
final class CommitIndex {

    /** For each clone, so that huge histories do not fill the memory. */
    private static final int COMMITS_MAX = 20_000;

    // The keys are strings, which keeps a map fast even if forged ids all have one hash code.
    private final Map<String, Set<String>> clonesByCommit = new HashMap<>();
    private final Map<Learner, Set<String>> repositoriesByAuthor = new HashMap<>();
    private final Map<List<String>, List<Learner>> learnersByAuthor = new ConcurrentHashMap<>();
    private final Roster roster;

    CommitIndex(Collection<Clone> clones, HandoutHistory handout, Roster roster) {
        this.roster = roster;
        for (Clone clone : clones) {
            for (Commit commit : commitsOf(clone)) {
                clonesByCommit
                        .computeIfAbsent(commit.id().name(), _ -> new HashSet<>())
                        .add(clone.name());
                if (commit.isEdit() && !handout.has(commit)) {
                    addAuthor(commit.author(), clone.name());
                }
            }
        }
        handout.authors().forEach(author -> addAuthor(author, "the handout"));
    }

    private void addAuthor(Signature author, String repository) {
        learnersWith(author)
                .forEach(learner -> repositoriesByAuthor
                        .computeIfAbsent(learner, _ -> new TreeSet<>())
                        .add(repository));
    }

    /** Those of the graded branch come first, and count even if the other branches cannot be read. */
    private static List<Commit> commitsOf(Clone clone) {
        Set<Commit> commits = new LinkedHashSet<>();
        try (GitHistory git = clone.open()) {
            Tips tips = clone.tipsIn(git);
            commits.addAll(git.ancestorsOf(List.of(tips.head())));
            commits.addAll(git.walk(tips.places().keySet(), commits::contains));
        } catch (IOException | RuntimeException reportedWhenThatCloneIsRead) {
            return commits.stream().limit(COMMITS_MAX).toList();
        }
        return commits.stream().limit(COMMITS_MAX).toList();
    }

    /** The names of the clones that have the commit, on whichever branch. */
    Set<String> clonesWith(Commit commit) {
        return clonesByCommit.getOrDefault(commit.id().name(), Set.of());
    }

    List<Learner> learnersWith(Signature author) {
        return learnersByAuthor.computeIfAbsent(
                List.of(author.name(), author.address()), _ -> roster.withGitAuthor(author.name(), author.address()));
    }

    /** The repositories with a commit by that learner, sorted by name. */
    Set<String> repositoriesOf(Learner author) {
        return repositoriesByAuthor.getOrDefault(author, Set.of());
    }
}
