package gossipkit.grading.instructor.batch;

import gossipkit.grading.instructor.classroom.handin.HandIns;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Guesses which commits of a clone the instructor has published. An update follows those. But an update can also run in a
 * learner's repository, where it follows the learner's work, and its commits do not say where it ran.
 */
record CommitProvenance(
        String submission,
        GitHistory git,
        CodeHistory history,
        SharedCommits shared,
        HandIns handIns,
        Instant deadline) {

    /** Partners may each hand in a clone of the same work. A commit that more clones have was published. */
    private static final int PARTNERS_MAX = 4;

    /** The last published update on each way back from those commits. */
    List<Commit> lastUpdatesOf(Collection<Commit> tips) throws IOException {
        Set<String> madeHere = git.updatesMadeHere();
        return git.lastWhere(
                tips,
                commit -> commit.isByKit()
                        && !madeHere.contains(commit.id().name())
                        && !isMergedSeparately(commit)
                        && git.lastWhere(List.of(commit), this::isLearnersWork).isEmpty());
    }

    /** Whether it seems to be an answer that the instructor has committed into one repository after another. */
    boolean isCopiedAnswer(Commit commit) throws IOException {
        GitHistory.Condition beganTheWork =
                earlier -> earlier.author().equals(commit.author()) && isLearnersWork(earlier);
        return !commit.time().isBefore(deadline)
                && shared.hasAuthorElsewhere(commit)
                && git.lastWhere(List.of(commit), beganTheWork).isEmpty();
    }

    /** All who pull an update get the same merge. Here at least half of those who have the update lack this merge. */
    private boolean isMergedSeparately(Commit update) throws IOException {
        List<Commit> parents = git.parentsOf(update);
        int withMerge = Math.max(1, shared.clonesWith(update).size());
        return parents.size() == 2
                && withMerge <= PARTNERS_MAX
                && shared.countClonesWithFilesOf(parents.get(1)) >= 2 * withMerge;
    }

    /** An instructor publishes an answer after the deadline, to everybody, and not under a learner's name. */
    private boolean isLearnersWork(Commit commit) throws IOException {
        List<String> clones = shared.clonesWith(commit);
        boolean isOwnOrPartners =
                clones.size() <= 1 || clones.size() <= PARTNERS_MAX && ownsOneOf(commit.author(), clones);
        return commit.isEdit()
                && (ownsOneOf(commit.author(), List.of(submission))
                        || commit.time().isBefore(deadline) && isOwnOrPartners)
                && history.changesCode(commit);
    }

    private boolean ownsOneOf(Commit.Author author, List<String> clones) {
        return clones.stream()
                .flatMap(clone -> handIns.authorsOf(clone).stream())
                .anyMatch(owner -> owner.hasNameOrLogin(author.name()) || owner.hasNameOrLogin(author.login()));
    }
}
