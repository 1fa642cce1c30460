package gossipkit.grading.gradebook.table;

import java.util.List;
import java.util.stream.Stream;

/**
 * The columns that an input table, such as a roster, must have. If {@code values} is not empty, the header is optional:
 * a table without a header has the first of the {@code subjects}, then the values in this order.
 *
 * @param subjects columns that say whom or what a row is about; one of them is enough
 * @param values columns that are all required
 * @param alternatives a header with one of these columns needs none of the values
 * @param advice what the header must say, for messages
 */
public record TableLayout(List<Column> subjects, List<Column> values, List<Column> alternatives, String advice) {

    /** A layout whose advice is its default header. */
    public static TableLayout of(List<Column> subjects, Column... values) {
        String header = String.join(", ", names(subjects, List.of(values)));
        return new TableLayout(subjects, List.of(values), List.of(), "the header must be " + header);
    }

    /** The header of a table that has none. */
    List<String> defaultHeader() {
        return names(subjects, values);
    }

    private static List<String> names(List<Column> subjects, List<Column> values) {
        return Stream.concat(Stream.of(subjects.get(0)), values.stream())
                .map(Column::name)
                .toList();
    }

    /** How many of the cells, given as keys, name a column. Zero if none names a subject column. */
    int columnsNamedIn(List<String> keys) {
        int named = count(subjects, keys);
        return named == 0 ? 0 : named + count(values, keys) + count(alternatives, keys);
    }

    /** The required columns that a header with these keys lacks. */
    List<Column> missingIn(List<String> keys) {
        if (count(alternatives, keys) > 0) {
            return List.of();
        }
        return values.stream().filter(value -> count(List.of(value), keys) == 0).toList();
    }

    private static int count(List<Column> columns, List<String> keys) {
        return (int) keys.stream()
                .filter(key -> columns.stream().anyMatch(column -> column.keys().contains(key)))
                .count();
    }
}
