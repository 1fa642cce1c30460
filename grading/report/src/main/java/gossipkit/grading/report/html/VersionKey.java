package gossipkit.grading.report.html;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.DiagramCall;
import gossipkit.grading.core.diagram.DiagramRow;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The entry in a picture's key that explains the number after {@code @}. Its meaning depends on the lab. */
public enum VersionKey {
    INCARNATION("ALIVE|SUSPECT|DEAD|LEFT", "incarnation 0, which only the member itself raises"),
    VERSION("deleted|[0-9a-f]{2}", "version 0 of an entry");

    private final Pattern notation;
    private final String meaning;

    VersionKey(String values, String meaning) {
        this.notation = Pattern.compile("\\b(" + values + ")@\\d+\\b");
        this.meaning = meaning;
    }

    /** The entry for a diagram; empty if neither its rows nor its states have such a number. */
    public static Optional<VersionKey> of(Diagram diagram) {
        Stream<String> states = diagram.rows().stream()
                .flatMap(row -> row.call().flatMap(DiagramCall::held).stream())
                .flatMap(List::stream)
                .map(DiagramCall.Entry::value);
        return of(Stream.concat(diagram.rows().stream().map(DiagramRow::text), states)
                .toList());
    }

    /** The entry for these texts; empty if none has such a number. */
    public static Optional<VersionKey> of(List<String> texts) {
        return Stream.of(values())
                .filter(key -> texts.stream().anyMatch(key.notation.asPredicate()))
                .findFirst();
    }

    /** What {@code @0} stands for. */
    public String meaning() {
        return meaning;
    }
}
