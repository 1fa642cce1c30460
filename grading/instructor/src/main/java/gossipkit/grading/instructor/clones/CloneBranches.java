package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Searches all branches of a submitted git clone for the learner's work, checked out or not. */
final class CloneBranches {

    private final GitHistory git;
    private final CodeHistory history;
    private final List<Commit> tips = new ArrayList<>();
    private final Map<Commit, Optional<String>> places = new HashMap<>();
    private final HandoutCommits handout;
    private final CodeOrigin origin;

    CloneBranches(GitHistory git, CodeHistory history, SharedCommits shared, CodeOrigin origin) throws IOException {
        this.origin = origin;
        this.git = git;
        this.history = history;
        add(git.head(), Optional.empty());
        for (Map.Entry<Commit, String> tip : git.places().entrySet()) {
            add(tip.getKey(), Optional.of(tip.getValue()));
        }
        handout = new HandoutCommits(git, history, tips, shared);
    }

    private void add(Commit tip, Optional<String> place) throws IOException {
        if (!places.containsKey(tip)) {
            tips.add(tip);
            git.walk(List.of(tip), places::containsKey).forEach(commit -> places.putIfAbsent(commit, place));
        }
    }

    /** Where the commit is, in words; empty if it is in the history of what is checked out. */
    Optional<String> placeOf(Commit commit) {
        return places.get(commit);
    }

    /** The learner's last code change on any branch before {@code end}; empty if that code has the given hash. */
    Optional<Commit> newestOtherThan(String hash, Instant end) throws IOException {
        List<Commit> tipsWithHash = new ArrayList<>();
        List<Commit> others = new ArrayList<>();
        for (Commit tip : tipsAt(end)) {
            if (history.codeOf(tip).equals(hash)) {
                tipsWithHash.add(tip);
            } else if (!handout.suppliedCodeOf(tip)) {
                others.add(history.originOf(tip));
            }
        }
        Optional<Commit> newest = others.stream().max(Comparator.comparing(Commit::time));
        for (Commit tip : tipsWithHash) {
            if (newest.isPresent()
                    && !handout.suppliedCodeOf(tip)
                    && !history.originOf(tip).time().isBefore(newest.get().time())) {
                return Optional.empty();
            }
        }
        return newest;
    }

    /** The last commit of each branch before {@code end}, except ancestors of another such commit. */
    private List<Commit> tipsAt(Instant end) throws IOException {
        List<Commit> found = new ArrayList<>();
        List<Commit> parents = new ArrayList<>();
        for (Commit tip : git.lastWhere(
                tips,
                commit -> commit.time().isBefore(end) && handout.mayBeGraded(commit) && !origin.isPublished(commit))) {
            if (!history.codeOf(tip).equals(GradedCodeHasher.NONE)) {
                found.add(tip);
                parents.addAll(git.parentsOf(tip));
            }
        }
        found.removeAll(git.ancestorsOf(parents));
        return found;
    }
}
