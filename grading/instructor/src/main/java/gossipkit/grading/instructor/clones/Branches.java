package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.Version;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Searches all branches of a clone for the learner's work, graded or not. */
final class Branches {

    private final OpenClone clone;
    private final CodeHistory history;
    private final List<Commit> tips = new ArrayList<>();
    private final Map<Commit, Optional<String>> places = new HashMap<>();

    Branches(OpenClone clone) throws IOException {
        this.clone = clone;
        this.history = clone.history();
        add(clone.tips().head(), Optional.empty());
        for (Map.Entry<Commit, String> tip : clone.tips().places().entrySet()) {
            add(tip.getKey(), Optional.of(tip.getValue()));
        }
    }

    private void add(Commit tip, Optional<String> place) throws IOException {
        if (!places.containsKey(tip)) {
            tips.add(tip);
            clone.git().walk(List.of(tip), places::containsKey).forEach(commit -> places.putIfAbsent(commit, place));
        }
    }

    /** Where the commit is, in words; empty if it is in the history of the graded branch. */
    Optional<String> placeOf(Commit commit) {
        return places.get(commit);
    }

    /** The learner's last change of the code before {@code end}, among the branches that then had such code. */
    Optional<Commit> newestWhere(Predicate<String> hasHash, Instant end) throws IOException {
        Map<Commit, Instant> origins = new LinkedHashMap<>();
        for (Commit tip : tipsAt(end)) {
            if (hasHash.test(history.codeOf(tip))) {
                origins.put(history.originOf(tip), clone.timeline().timeOf(history.originOf(tip)));
            }
        }
        return origins.keySet().stream().max(Comparator.comparing(origins::get));
    }

    /** Whether the code with that hash was written after that work, and before {@code end}. A rebase is no writing. */
    boolean isOlderThan(Commit work, String hash, Instant end) throws IOException {
        Optional<Commit> other = newestWhere(hash::equals, end);
        return other.isPresent()
                && Stream.of(
                                clone.timeline().timeOf(other.get()),
                                clone.timeline().writtenAt(other.get()))
                        .noneMatch(clone.timeline().timeOf(work)::isAfter);
    }

    /** The last commit of each branch before {@code end} if it has work, except ancestors of another such commit. */
    private List<Commit> tipsAt(Instant end) throws IOException {
        Provenance provenance = clone.provenance();
        List<Commit> found = new ArrayList<>();
        for (Commit tip : clone.git()
                .lastWhere(
                        tips,
                        commit -> clone.timeline().timeOf(commit).isBefore(end) && !provenance.isPublished(commit))) {
            if (provenance.contentOf(tip) == Version.Content.WORK
                    && !history.codeOf(tip).equals(GradedCodeHasher.NONE)) {
                found.add(tip);
            }
        }
        return clone.git().withoutAncestors(found);
    }
}
