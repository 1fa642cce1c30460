package gossipkit.grading.instructor.batch;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells which commits of a learner's clone came from the handout or its updates, and not from the learner. */
final class HandoutCommits {

    /** Fewer clones with the same commit may be those of partners. */
    private static final int CLONES_MIN = 5;

    private final CodeHistory history;
    private final SharedCommits shared;
    private final Set<Commit> commits;
    private final List<Commit> pulled;
    private final boolean hasOnlyStarters;
    private final Set<String> pulledCode = new HashSet<>();

    HandoutCommits(GitHistory git, CodeHistory history, Collection<Commit> tips, SharedCommits shared)
            throws IOException {
        this.history = history;
        this.shared = shared;
        commits = git.ancestorsOf(git.lastWhere(tips, Commit::isByKit));
        pulled = git.lastWhere(tips, commits::contains);
        hasOnlyStarters = commits.stream().allMatch(Commit::isStarter);
    }

    /** Whether the commit's code comes from the handout. A learner who wrote the same code first keeps it. */
    boolean gave(Commit commit) throws IOException {
        return hasPulledCode(commit) && !isLearnersDespiteUpdate(commit);
    }

    /** Whether the commit's code precedes a handout update, but still counts as the learner's. */
    boolean isLearnersDespiteUpdate(Commit commit) throws IOException {
        if (hasOnlyStarters || !hasPulledCode(commit)) {
            return false;
        }
        Commit origin = history.originOf(commit);
        return origin.isEdit() && shared.countClonesWith(origin) < CLONES_MIN;
    }

    /** Whether the commit's code is in the history of the last update. */
    boolean hasPulledCode(Commit commit) throws IOException {
        if (pulledCode.isEmpty()) {
            for (Commit one : pulled) {
                pulledCode.add(history.codeOf(one));
            }
        }
        // Comparing the code first spares most clones the search through their commits.
        return commits.contains(commit)
                || pulledCode.contains(history.codeOf(commit)) && commits.contains(history.originOf(commit));
    }

    /** Whether the commit has the learner's code or the starter, and not what the instructor has published since. */
    boolean mayBeGraded(Commit commit) throws IOException {
        return hasOnlyStarters || !gave(commit) || history.originOf(commit).isStarter();
    }
}
