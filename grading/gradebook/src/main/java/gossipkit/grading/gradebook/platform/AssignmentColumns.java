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

/** Finds an assignment's column in an export. {@code header} matches such a column's name; group 1 is the title. */
record AssignmentColumns(Table table, Pattern header) {

    private static final int LIST_CHARS_MAX = 1_000;

    /** What Blackboard and Brightspace add to a title, whether or not the column takes points. */
    private static final Pattern SUFFIX = Pattern.compile(
            "(\\[[^\\[]*] ?)?\\|\\d+$| (Points Grade|Weighted Grade|Text Grade|Scheme Symbol)( <.*>)?$| <.*>$");

    /** @throws UsageError if several columns match the name, or a column without points fits better */
    Optional<Integer> find(String assignment) {
        List<String> words = NormalizedWords.of(assignment);
        List<Integer> matching = columnsWhere(name -> NormalizedWords.of(name).equals(words)
                || NormalizedWords.of(titleOf(name)).equals(words));
        if (matching.isEmpty() && !words.isEmpty()) {
            matching = columnsWhere(name -> Collections.indexOfSubList(NormalizedWords.of(name), words) >= 0);
            matching.forEach(index -> requireNoCloserTitle(words, table.header().get(index)));
        }
        if (matching.size() > 1) {
            throw noSingleMatchError(assignment, matching);
        }
        return matching.stream().findFirst();
    }

    /** Keeps the marks for "Lab 4" out of "Lab 4 bonus". */
    private void requireNoCloserTitle(List<String> wanted, String candidate) {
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

    /** As {@link #find}, for a header pattern with the groups {@code maximum} and {@code key}. Refuses maximum 0. */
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

    UsageError noSingleMatchError(String assignment, List<Integer> matching) {
        String choice = (matching.isEmpty() ? columnsWhere(name -> true) : matching)
                .stream().map(index -> "\"" + table.header().get(index) + "\"").collect(Collectors.joining(", "));
        return new UsageError(table.source() + " has " + (matching.isEmpty() ? "no" : matching.size())
                + " assignments with \"" + assignment + "\" as whole words in their names: choose one with"
                + " --column, from " + Harmless.line(choice, LIST_CHARS_MAX));
    }

    String titleOf(String name) {
        return header.matcher(name).replaceFirst("$1");
    }

    private List<Integer> columnsWhere(Predicate<String> isWanted) {
        Predicate<String> wanted = header.asMatchPredicate().and(isWanted);
        return IntStream.range(0, table.header().size())
                .filter(index -> wanted.test(table.header().get(index)))
                .boxed()
                .toList();
    }
}
