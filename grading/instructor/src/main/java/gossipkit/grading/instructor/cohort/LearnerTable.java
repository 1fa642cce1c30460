package gossipkit.grading.instructor.cohort;

import gossipkit.grading.gradebook.export.MarkRow;
import gossipkit.grading.gradebook.export.MarkSheet;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of {@code class.html}, for code and for tests: a row for each learner, with what was found in their work.
 *
 * @param figures the titles of the columns that come from a submission, such as its score
 * @param submissions by their printable names
 */
public record LearnerTable(MarkSheet marks, List<String> figures, Map<String, Work> submissions) {

    private static final MathContext DAYS_SHOWN = new MathContext(4);

    /**
     * What the table shows of a submission.
     *
     * @param link to its report; empty if the page is anonymous
     * @param verdict why it was not graded, in a few words; an empty string if it was
     * @param figures a number, or an empty string, for each of the table's figures
     * @param failed the ids of the checks that it fails
     * @param likeness the mutants that fail the same checks, in words
     * @param comment empty if the page takes none for it
     */
    public record Work(
            String name,
            Optional<String> link,
            String verdict,
            List<String> figures,
            List<String> failed,
            List<String> likeness,
            Optional<Comments.Field> comment) {}

    /** The filter's choices. Most cohorts have no submission that fits nobody. */
    public List<RowFilter> choices() {
        return Stream.of(RowFilter.values())
                .filter(choice -> choice != RowFilter.UNMATCHED || count(choice) > 0)
                .toList();
    }

    public long count(RowFilter choice) {
        return marks.rows().stream().filter(choice::shows).count();
    }

    /** The keys of the choices that show that row. */
    public static String choicesOf(MarkRow row) {
        return Stream.of(RowFilter.values())
                .filter(choice -> choice.shows(row))
                .map(RowFilter::key)
                .collect(Collectors.joining(" "));
    }

    /** The text in which the search looks. */
    public static String searchText(MarkRow row) {
        return Stream.of(List.of(row.name()), row.ids(), row.submissions())
                .flatMap(List::stream)
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** The submission that counts; empty if there is none, or if it is not clear which. */
    public Optional<Work> counted(MarkRow row) {
        return row.submissions().size() == 1
                ? Optional.ofNullable(submissions.get(row.submissions().getFirst()))
                : Optional.empty();
    }

    /** All submissions of that row. */
    public List<Work> workOf(MarkRow row) {
        return row.submissions().stream()
                .filter(submissions::containsKey)
                .map(submissions::get)
                .toList();
    }

    /** The submissions that are in no row, since another counts for their authors; sorted by name. */
    public List<Work> unused() {
        SortedMap<String, Work> unused = new TreeMap<>(submissions);
        marks.rows().forEach(row -> row.submissions().forEach(unused::remove));
        return List.copyOf(unused.values());
    }

    /** What stands below the name: the submission, or else an id. Empty if it would only repeat the name. */
    public Optional<String> subtitle(MarkRow row) {
        return counted(row)
                .map(Work::name)
                .or(() -> row.ids().stream().reduce((_, last) -> last))
                .filter(text -> !text.equals(row.name()));
    }

    /** An anonymous row has no reason, so it shows only why the submission was not graded. */
    public String reason(MarkRow row) {
        return row.reason().isEmpty() ? counted(row).map(Work::verdict).orElse("") : row.reason();
    }

    /** The figure in that column; an empty string if there is none. */
    public String figure(MarkRow row, int column) {
        return counted(row).map(work -> work.figures().get(column)).orElse("");
    }

    /** The late days; an empty string if there are none. */
    public static String lateDays(MarkRow row) {
        if (row.lateDays().signum() > 0) {
            return row.lateDays().round(DAYS_SHOWN).stripTrailingZeros().toPlainString();
        }
        return row.isTooLate() ? "too late" : "";
    }

    /** What the late days are sorted by. Work that is too late comes last. */
    public static String lateOrder(MarkRow row) {
        return row.isTooLate() ? Integer.toString(Integer.MAX_VALUE) : sortValue(lateDays(row));
    }

    /** What a cell with that figure is sorted by. An empty one comes first. */
    public static String sortValue(String figure) {
        return figure.isEmpty() ? "-1" : figure;
    }
}
