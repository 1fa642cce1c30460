package gossipkit.grading.instructor.batch;

import gossipkit.grading.instructor.batch.GitHistory.Commit;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The part of a clone's history that is the handout: the kit's commits, and the instructor's that an update follows. */
final class HandoutCommits {

    private final GitHistory git;
    private final CodeHistory history;
    private final Predicate<Commit> mayBeLearners;
    private final Set<Commit> commits;
    private final List<Commit> pulled;
    private final boolean hasOnlyStarters;
    private final Set<String> pulledCode = new HashSet<>();

    /** @param mayBeLearners asked of a commit before an update, which may have been run in the learner's repository */
    HandoutCommits(GitHistory git, CodeHistory history, Collection<Commit> tips, Predicate<Commit> mayBeLearners)
            throws IOException {
        this.mayBeLearners = mayBeLearners;
        this.git = git;
        this.history = history;
        commits = upToLastUpdate(git, tips);
        pulled = git.lastWhere(tips, commits::contains);
        hasOnlyStarters = commits.stream().allMatch(HandoutCommits::isStarter);
    }

    /** The kit's commits and all before them. */
    private static Set<Commit> upToLastUpdate(GitHistory git, Collection<Commit> tips) throws IOException {
        return git.ancestorsOf(git.lastWhere(tips, commit -> commit.kind() == Commit.Kind.BY_KIT));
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
        // The same author's later commits are the learner's too, however late.
        GitHistory.Condition beganTheWork = earlier -> isEdit(earlier)
                && earlier.author().equals(origin.author())
                && mayBeLearners.test(earlier)
                && history.changesCode(earlier);
        return isEdit(origin) && !git.lastWhere(List.of(origin), beganTheWork).isEmpty();
    }

    private static boolean isEdit(Commit commit) {
        return commit.kind() != Commit.Kind.BY_KIT && !isStarter(commit);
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
        return hasOnlyStarters || !gave(commit) || isStarter(history.originOf(commit));
    }

    /** A repository that was made from a template has the starter in a first commit by somebody else. */
    private static boolean isStarter(Commit commit) {
        return commit.parents().isEmpty()
                || commit.kind() == Commit.Kind.BY_KIT && commit.parents().size() == 1;
    }
}
