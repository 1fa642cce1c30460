package gossipkit.grading.gradebook.table;

import java.util.List;
import java.util.stream.Stream;

/**
 * A column that the kit looks for in a table, such as a roster, with all headers that may name it.
 *
 * @param name the column's name in messages
 * @param keys the {@link NormalizedWords#key keys} of all headers that mean it, the preferred one first
 */
public record Column(String name, Kind kind, List<String> keys) {

    public enum Kind {
        TEXT,
        NUMBER,
        /** Free text. In the last column it may contain the separator without quotes. */
        SENTENCE
    }

    /** A column of names or ids. */
    public static Column text(String name, String... otherNames) {
        return of(Kind.TEXT, name, otherNames);
    }

    public static Column number(String name, String... otherNames) {
        return of(Kind.NUMBER, name, otherNames);
    }

    public static Column sentence(String name, String... otherNames) {
        return of(Kind.SENTENCE, name, otherNames);
    }

    private static Column of(Kind kind, String name, String... otherNames) {
        Stream<String> names = Stream.concat(Stream.of(name), Stream.of(otherNames));
        return new Column(name, kind, names.map(NormalizedWords::key).distinct().toList());
    }
}
