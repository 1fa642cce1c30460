package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds an assignment's column in a learning platform's export of a whole gradebook.
 *
 * @param header matches the header of an assignment's column; its first group is the title
 */
record AssignmentColumns(Table table, Pattern header) {

    private static final int LIST_CHARS_MAX = 1_000;

    /** What Blackboard and Brightspace add to a title, whether or not the column takes points. */
    private static final Pattern SUFFIX = Pattern.compile(
            "(\\[[^\\[]*] ?)?\\|\\d+$| (Points Grade|Weighted Grade|Text Grade|Scheme Symbol)( <.*>)?$| <.*>$");

    /** @throws UsageError if several columns match the name, or a column without points fits better */
    Optional<Integer> find(String assignment) {
        List<String> words = NormalizedWords.of(assignment);
        List<Integer> meant = all(name -> NormalizedWords.of(name).equals(words)
                || NormalizedWords.of(titleOf(name)).equals(words));
        if (meant.isEmpty() && !words.isEmpty()) {
            meant = all(name -> Collections.indexOfSubList(NormalizedWords.of(name), words) >= 0);
            meant.forEach(index -> requireNoCloser(words, table.header().get(index)));
        }
        if (meant.size() > 1) {
            throw unclear(assignment, meant);
        }
        return meant.stream().findFirst();
    }

    /** Keeps the marks for "Lab 4" out of "Lab 4 bonus". */
    private void requireNoCloser(List<String> wanted, String candidate) {
        List<String> longer = NormalizedWords.of(titleOf(candidate));
        for (String name : table.header()) {
            List<String> title = NormalizedWords.of(SUFFIX.matcher(name).replaceFirst(""));
            boolean isCloser = title.size() < longer.size()
                    && Collections.indexOfSubList(title, wanted) >= 0
                    && Collections.indexOfSubList(longer, title) >= 0;
            if (isCloser && !header.matcher(name).matches()) {
                throw new UsageError(table.source() + ": the column \"" + Harmless.name(name)
                        + "\" fits best, but it does not show points out of a maximum. If it shows a percentage or a"
                        + " letter, switch it to points and download the file again. Or name another with --column");
            }
        }
    }

    /**
     * The column of an assignment whose header has the groups {@code maximum} and {@code key}.
     *
     * @throws UsageError if several fit, or the maximum is 0
     */
    Optional<MarkColumn> withMaximum(String assignment, LearningPlatform platform) {
        return find(assignment).map(index -> {
            String name = table.header().get(index);
            String points = header.matcher(name).replaceFirst("${maximum}").replaceAll(",(?=\\d{3}\\b)", "");
            BigDecimal maximum =
                    MarkColumn.maximumIn(new InputRow(table.source(), List.of(name), List.of(points), ""), 0);
            String key = header.matcher(name).replaceFirst(platform + " ${key}");
            return new MarkColumn(index, name, key, Optional.of(maximum));
        });
    }

    UsageError unclear(String assignment, List<Integer> meant) {
        String choice = (meant.isEmpty() ? all(name -> true) : meant)
                .stream().map(index -> "\"" + table.header().get(index) + "\"").collect(Collectors.joining(", "));
        return new UsageError(table.source() + " has " + (meant.isEmpty() ? "no" : meant.size())
                + " assignments with \"" + assignment + "\" as whole words in their names: choose one with"
                + " --column, from " + Harmless.line(choice, LIST_CHARS_MAX));
    }

    String titleOf(String name) {
        return header.matcher(name).replaceFirst("$1");
    }

    private List<Integer> all(Predicate<String> isMeant) {
        Predicate<String> wanted = header.asMatchPredicate().and(isMeant);
        return IntStream.range(0, table.header().size())
                .filter(index -> wanted.test(table.header().get(index)))
                .boxed()
                .toList();
    }
}
