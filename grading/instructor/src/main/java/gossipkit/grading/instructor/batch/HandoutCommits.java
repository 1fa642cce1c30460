package gossipkit.grading.instructor.batch;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The part of a clone's history that is the handout: the kit's commits, and the instructor's that an update follows. */
final class HandoutCommits {

    private final GitHistory git;
    private final CodeHistory history;
    private final CommitProvenance provenance;
    private final Set<Commit> commits;
    private final List<Commit> pulled;
    private final boolean hasOnlyStarters;
    private final Set<String> pulledCode = new HashSet<>();
    private Optional<Set<Commit>> published = Optional.empty();

    HandoutCommits(GitHistory git, CodeHistory history, Collection<Commit> tips, CommitProvenance provenance)
            throws IOException {
        this.git = git;
        this.history = history;
        this.provenance = provenance;
        commits = git.ancestorsOf(git.lastWhere(tips, Commit::isByKit));
        pulled = git.lastWhere(tips, commits::contains);
        hasOnlyStarters = commits.stream().allMatch(Commit::isStarter);
    }

    boolean isEmpty() {
        return commits.isEmpty();
    }

    /** Whether the commit's code comes from the handout. A learner who wrote the same code first keeps it. */
    boolean gave(Commit commit) throws IOException {
        return hasPulledCode(commit) && !isLearnersDespiteUpdate(commit);
    }

    /** Whether the commit's code precedes an update, and counts as the learner's all the same. */
    boolean isLearnersDespiteUpdate(Commit commit) throws IOException {
        if (hasOnlyStarters || !hasPulledCode(commit)) {
            return false;
        }
        Commit origin = history.originOf(commit);
        return origin.isEdit() && !precedesPublishedUpdate(origin) && !provenance.isCopiedAnswer(origin);
    }

    /** The first call reads all clones of the batch. */
    private boolean precedesPublishedUpdate(Commit commit) throws IOException {
        if (published.isEmpty()) {
            published = Optional.of(git.ancestorsOf(provenance.lastUpdatesOf(pulled)));
        }
        return published.get().contains(commit);
    }

    private boolean hasPulledCode(Commit commit) throws IOException {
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
