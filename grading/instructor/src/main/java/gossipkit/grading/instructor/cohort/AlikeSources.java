package gossipkit.grading.instructor.cohort;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A group of sources that are the same, or nearly so: to be looked at, and no proof of anything. Each is like at least
 * one other in the group. {@code class.json} has the components as they are.
 *
 * @param submissions their names, at least one
 * @param known the reference, variants and earlier submissions that they are like
 * @param identical whether all have the same text
 * @param percent how alike the least alike of the pairs are that hold the group together
 */
public record AlikeSources(List<String> submissions, List<String> known, boolean identical, int percent) {

    /** What the own code of two sources must have in common to be named, in percent. */
    public static final int PERCENT_MIN = 80;

    /**
     * Sources that were there before the class.
     *
     * @param name safe to print
     */
    record Known(String name, Prints prints) {}

    /** All groups, the largest first. Each entry must have sources. */
    static List<AlikeSources> of(List<Entry> entries, List<Known> known) {
        List<Entry> left = new ArrayList<>(entries);
        List<AlikeSources> groups = new ArrayList<>();
        while (!left.isEmpty()) {
            groups.add(takeGroup(left, known));
        }
        return groups.stream()
                .filter(group -> group.submissions.size() + group.known.size() > 1)
                .sorted(Comparator.comparing(group -> -group.submissions.size()))
                .toList();
    }

    /** Takes out the first one, all that are like it, all that are like these, and so on. */
    private static AlikeSources takeGroup(List<Entry> left, List<Known> known) {
        List<Entry> group = new ArrayList<>(List.of(left.remove(0)));
        SortedSet<String> origins = new TreeSet<>();
        List<Integer> links = new ArrayList<>(List.of(100));
        for (int next = 0; next < group.size(); next++) {
            Prints own = prints(group.get(next));
            List<Entry> alike = alike(own, left, AlikeSources::prints, links);
            left.removeAll(alike);
            group.addAll(alike);
            alike(own, known, Known::prints, links).forEach(origin -> origins.add(origin.name()));
        }
        long texts = group.stream()
                .map(entry -> entry.sources().orElseThrow().hash())
                .distinct()
                .count();
        return new AlikeSources(
                group.stream().map(Entry::name).sorted().toList(),
                List.copyOf(origins),
                origins.isEmpty() && texts == 1,
                Collections.min(links));
    }

    /** @param links gets the percentage of each that is found */
    private static <T> List<T> alike(Prints own, List<T> others, Function<T, Prints> prints, List<Integer> links) {
        List<T> found = new ArrayList<>();
        for (T other : others) {
            Prints theirs = prints.apply(other);
            int percent = own.mayReach(PERCENT_MIN, theirs) ? own.percentAlike(theirs) : 0;
            if (percent >= PERCENT_MIN) {
                found.add(other);
                links.add(percent);
            }
        }
        return found;
    }

    static Prints prints(Entry entry) {
        return entry.sources().orElseThrow().prints();
    }

    /** How alike they are, in a word. */
    public String degree() {
        return identical ? "identical" : percent + " %";
    }
}
