package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Submissions that make the same classic mistake, or fail the same check. One mistake fails many checks, so only those make a group that some report
 * shows first. {@code class.json} has the components as they are.
 *
 * @param check its id
 * @param message what the smallest of these failures says
 * @param submissions their names
 * @param comment what the instructor says to all of them; empty if nothing yet
 */
public record SharedMistake(String check, String message, List<String> submissions, String comment) {

    /** What a submission may share with others: names of classic mistakes, then ids of checks. */
    static List<String> keysOf(GradeReport report) {
        return Stream.concat(
                        report.mistakes().stream().flatMap(failure -> failure.classicMistake().stream()),
                        report.mistakes().stream().map(CheckReport::id))
                .distinct()
                .toList();
    }

    /**
     * Those that several make, or that have a comment; the commonest first.
     *
     * @param examples by {@linkplain #keysOf key}
     */
    static List<SharedMistake> of(List<Entry> graded, Map<String, Example> examples, Comments comments) {
        List<String> shownFirst = graded.stream()
                .flatMap(entry -> entry.mistakes().stream().limit(1))
                .sorted()
                .toList();
        Stream<String> classic =
                shownFirst.stream().filter(key -> !examples.get(key).check().equals(key));
        Set<List<String>> seen = new HashSet<>();
        Set<List<Object>> commented = new HashSet<>();
        List<SharedMistake> shared = new ArrayList<>();
        for (String key : Stream.of(classic, comments.byCheck().keySet().stream(), shownFirst.stream())
                .flatMap(keys -> keys)
                .distinct()
                .toList()) {
            List<String> names = graded.stream()
                    .filter(entry -> entry.mistakes().contains(key))
                    .map(Entry::name)
                    .toList();
            Optional<Example> example = Optional.ofNullable(examples.get(key)).filter(any -> !names.isEmpty());
            String check = example.map(Example::check).orElse(key);
            String comment = comments.byCheck().getOrDefault(check, "");
            boolean isNewGroup = seen.add(names) && names.size() > 1;
            boolean isNewComment = !comment.isEmpty() && commented.add(List.of(check, names));
            if (isNewGroup || isNewComment) {
                shared.add(
                        new SharedMistake(check, example.map(Example::message).orElse(""), names, comment));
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
