package gossipkit.grading.instructor.clones;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What {@code collect} saw in a repository. Successive looks that saw the same are stored as one.
 *
 * @param first when the first of these fetches began
 * @param last when the last of them began
 * @param defaultBranch the branch that the server's HEAD names; it need not exist, and is empty if the server
 *     does not tell
 * @param branches the commit at the tip of each branch, by the branch's name
 * @param tags the commit of each tag that leads to one, by the tag's name
 */
public record Look(
        Instant first,
        Instant last,
        String defaultBranch,
        SortedMap<String, String> branches,
        SortedMap<String, String> tags) {

    /** The branch to which {@code return} pushes reports. */
    public static final String FEEDBACK = "feedback";

    /** The tip of the default branch. If that does not exist, the only branch beside {@link #FEEDBACK} stands in for it. */
    public Optional<String> head() {
        List<String> others = branches.keySet().stream()
                .filter(name -> !name.equals(FEEDBACK))
                .toList();
        boolean needsStandIn = !branches.containsKey(defaultBranch) && others.size() == 1;
        return Optional.ofNullable(branches.get(needsStandIn ? others.getFirst() : defaultBranch));
    }

    /** The commits of all branches and tags. */
    public Stream<String> tips() {
        return Stream.concat(branches.values().stream(), tags.values().stream()).distinct();
    }

    /** Whether both differ only in their times. */
    public boolean sawSameAs(Look other) {
        return during(other.first, other.last).equals(other);
    }

    /** Whether both differ only in their times, and in the branch to which the kit itself pushes. */
    public boolean sawSameWorkAs(Look other) {
        return withoutFeedback().sawSameAs(other.withoutFeedback());
    }

    private Look withoutFeedback() {
        SortedMap<String, String> others = new TreeMap<>(branches);
        others.remove(FEEDBACK);
        return new Look(first, last, defaultBranch, others, tags);
    }

    Look during(Instant from, Instant to) {
        return new Look(from, to, defaultBranch, branches, tags);
    }
}
