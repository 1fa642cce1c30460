package gossipkit.grading.core.diagram;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Diagrams to write. */
public final class Diagrams {

    private Diagrams() {}

    /** One member, of whom these things are told, a row each. */
    public static Diagram of(String... texts) {
        List<DiagramRow> rows = Stream.of(texts)
                .map(text -> new DiagramRow(
                        0,
                        0,
                        Optional.of(0),
                        DiagramRow.LIFE,
                        Optional.empty(),
                        List.of(),
                        text,
                        false,
                        Optional.empty()))
                .toList();
        return new Diagram("", "ms", List.of("node1"), List.of(), rows, rows.size(), List.of());
    }

    /** Two members, whose names, message and header are that. */
    public static Diagram saying(String text) {
        DiagramArrow arrow = new DiagramArrow(0, List.of(1), false, List.of(), text);
        DiagramRow sent = new DiagramRow(
                3, 7, Optional.of(0), DiagramRow.CALL, Optional.of(arrow), List.of(), text, false, Optional.empty());
        return new Diagram(text, "ms", List.of(text, text), List.of(text), List.of(sent), 1, List.of());
    }
}
