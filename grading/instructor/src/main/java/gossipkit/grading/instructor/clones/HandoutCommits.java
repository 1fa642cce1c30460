package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells which commits of a learner's clone came from the handout or its updates, and not from the learner. */
final class HandoutCommits {

    /** A commit is the instructor's if at least this many clones have it. Fewer clones may belong to partners. */
    static final int CLONES_MIN = 5;

    private final CodeHistory history;
    private final SharedCommits shared;
    private final Set<Commit> handoutCommits;
    private final List<Commit> lastPulled;
    private final boolean hasOnlyStarters;
    private final Set<String> pulledCode = new HashSet<>();

    HandoutCommits(GitHistory git, CodeHistory history, Collection<Commit> tips, SharedCommits shared)
            throws IOException {
        this.history = history;
        this.shared = shared;
        handoutCommits = git.ancestorsOf(git.lastWhere(tips, Commit::isByKit));
        lastPulled = git.lastWhere(tips, handoutCommits::contains);
        hasOnlyStarters = handoutCommits.stream().allMatch(Commit::isStarter);
    }

    /** Whether the commit's code is in the handout's history, and does not count as the learner's own. */
    boolean suppliedCodeOf(Commit commit) throws IOException {
        return hasPulledCode(commit) && !isOwnCodeBeforeUpdate(commit);
    }

    /** Whether the code is in the handout's history, but a person introduced it in a commit that few clones have. */
    boolean isOwnCodeBeforeUpdate(Commit commit) throws IOException {
        if (hasOnlyStarters || !hasPulledCode(commit)) {
            return false;
        }
        Commit origin = history.originOf(commit);
        return origin.isEdit() && shared.countCheckoutsWith(origin) < CLONES_MIN;
    }

    /** Whether the commit's code is in the handout's history: the kit's commits and all their ancestors. */
    boolean hasPulledCode(Commit commit) throws IOException {
        if (pulledCode.isEmpty()) {
            for (Commit one : lastPulled) {
                pulledCode.add(history.codeOf(one));
            }
        }
        // The hashes are compared first, because originOf is slow.
        return handoutCommits.contains(commit)
                || pulledCode.contains(history.codeOf(commit)) && handoutCommits.contains(history.originOf(commit));
    }

    /** Whether the commit has the learner's code or the starter, and not what the instructor has published since. */
    boolean mayBeGraded(Commit commit) throws IOException {
        return hasOnlyStarters
                || !suppliedCodeOf(commit)
                || history.originOf(commit).isStarter();
    }
}
