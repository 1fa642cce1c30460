package gossipkit.grading.instructor.batch;

import gossipkit.grading.instructor.classroom.handin.HandIns;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Finds the updates that a clone has pulled from the handout. An update can also run in a learner's repository, and
 * then follows the learner's work. Its commits do not say where it ran, so any sign of that counts for the learner.
 */
record PublishedUpdates(GitHistory git, CodeHistory history, SharedCommits shared, HandIns handIns, Instant deadline) {

    /** A tutor may have a clone too. A commit in more clones than this is not the work of partners. */
    private static final int PARTNERS_MAX = 4;

    /** The last published update on each way back from those commits. */
    List<Commit> lastBefore(Collection<Commit> tips) throws IOException {
        Set<String> madeHere = git.updatesMadeHere();
        return git.lastWhere(
                tips,
                commit -> commit.isByKit()
                        && !madeHere.contains(commit.id().name())
                        && !isMergedSeparately(commit)
                        && git.lastWhere(List.of(commit), this::isLearnersWork).isEmpty());
    }

    /** All who pull an update get the same merge. Here at least half of those who have the update lack this merge. */
    private boolean isMergedSeparately(Commit merge) throws IOException {
        List<Commit> parents = git.parentsOf(merge);
        int withMerge = Math.max(1, shared.clonesWith(merge).size());
        return parents.size() == 2 && shared.countClonesWithFilesOf(parents.get(1)) >= 2 * withMerge;
    }

    /** An instructor publishes an answer after the deadline, to everybody, and not under a learner's name. */
    private boolean isLearnersWork(Commit commit) throws IOException {
        List<String> clones = shared.clonesWith(commit);
        if (!commit.isEdit() || clones.size() > PARTNERS_MAX) {
            return false;
        }
        boolean isPunctualAndUnshared = commit.time().isBefore(deadline) && clones.size() <= 1;
        return (isPunctualAndUnshared || ownsOneOf(commit.author(), clones)) && history.changesCode(commit);
    }

    private boolean ownsOneOf(Commit.Author author, List<String> clones) {
        return clones.stream()
                .flatMap(clone -> handIns.authorsOf(clone).stream())
                .anyMatch(owner -> owner.hasNameOrLogin(author.name()) || owner.hasNameOrLogin(author.login()));
    }
}
