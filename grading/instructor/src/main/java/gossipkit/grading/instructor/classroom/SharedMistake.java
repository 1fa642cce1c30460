package gossipkit.grading.instructor.classroom;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Submissions that fail the same check. One mistake fails many checks, so only those make a group that some report
 * shows first. {@code class.json} has the components as they are.
 *
 * @param check its id
 * @param message what the smallest of these failures says
 * @param submissions their names
 * @param comment what the instructor says to all of them; empty if nothing yet
 */
public record SharedMistake(String check, String message, List<String> submissions, String comment) {

    /**
     * Those that several make, or that have a comment; the commonest first.
     *
     * @param examples by the id of the check
     */
    static List<SharedMistake> of(List<Entry> graded, Map<String, Example> examples, Comments comments) {
        Stream<String> shownFirst = graded.stream()
                .flatMap(entry -> entry.mistakes().stream().limit(1))
                .sorted();
        Set<List<String>> seen = new HashSet<>();
        List<SharedMistake> shared = new ArrayList<>();
        for (String check : Stream.concat(comments.byCheck().keySet().stream(), shownFirst)
                .distinct()
                .toList()) {
            List<String> names = graded.stream()
                    .filter(entry -> entry.mistakes().contains(check))
                    .map(Entry::name)
                    .toList();
            String comment = comments.byCheck().getOrDefault(check, "");
            if (seen.add(names) && names.size() > 1 || !comment.isEmpty()) {
                shared.add(new SharedMistake(
                        check, names.isEmpty() ? "" : examples.get(check).message(), names, comment));
            }
        }
        shared.sort(Comparator.comparing((SharedMistake one) -> -one.submissions.size())
                .thenComparing(SharedMistake::check));
        return shared;
    }

    /** {@code 11 share this mistake}. */
    public String title() {
        return submissions.size() + (submissions.size() == 1 ? " makes this mistake" : " share this mistake");
    }
}
