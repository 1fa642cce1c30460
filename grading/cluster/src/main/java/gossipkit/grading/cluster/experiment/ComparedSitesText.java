package gossipkit.grading.cluster.experiment;

import gossipkit.grading.report.text.Columns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the data-centre statistics of {@code simulate --compare} as a table, with a column per compared value. */
final class ComparedSitesText {

    /** The footnote for the sections headed "if ... crashes", each of which shows one {@link CrashDrill}. */
    private static final String CRASH_SCENARIO_NOTE = """
            Each "if" has runs of its own, without the faults of the scenario. The crash comes after %d s.
            These runs end when all members agree, or after %d s. In a flat cluster, a bridge is a member like any other.
            """;

    private ComparedSitesText() {}

    /** An empty line and the table; nothing if there are no sites. {@code key} names the compared setting. */
    static String of(String key, List<ComparedRow> rows) {
        Map<String, SiteFigure> figures = new LinkedHashMap<>();
        rows.forEach(row -> row.sites().forEach(figure -> figures.putIfAbsent(figure.id(), figure)));
        if (figures.isEmpty()) {
            return "";
        }
        List<List<String>> cells = new ArrayList<>();
        cells.add(tableRow(key, rows, ComparedRow::value));
        String heading = "";
        for (SiteFigure figure : figures.values()) {
            if (!figure.heading().isEmpty() && !figure.heading().equals(heading)) {
                heading = figure.heading();
                cells.add(tableRow(heading, rows, row -> ""));
            }
            String indent = figure.heading().isEmpty() ? "" : "  ";
            cells.add(tableRow(indent + figure.title(), rows, row -> cell(row, figure.id())));
        }
        String notes = CRASH_SCENARIO_NOTE.formatted(CrashDrill.CRASH_AT.toSeconds(), CrashDrill.LENGTH.toSeconds());
        return "\n" + new Columns(Set.of()).text(cells) + (heading.isEmpty() ? "" : notes);
    }

    private static List<String> tableRow(String title, List<ComparedRow> rows, Function<ComparedRow, String> cell) {
        return Stream.concat(Stream.of(title), rows.stream().map(cell)).toList();
    }

    private static String cell(ComparedRow row, String id) {
        return row.sites().stream()
                .filter(figure -> figure.id().equals(id))
                .map(figure -> figure.spelling().range(figure.measured()))
                .findFirst()
                .orElse("");
    }
}
