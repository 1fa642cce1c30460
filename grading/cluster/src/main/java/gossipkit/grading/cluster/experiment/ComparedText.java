package gossipkit.grading.cluster.experiment;

import gossipkit.grading.report.text.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A comparison as people read it. */
public final class ComparedText {

    private static final String NOTES = """

            The median of %d seeds; in brackets, from 5 %% to 95 %% of them.
            Rounds count from the last news until so many of the members knew it.
            """;

    private ComparedText() {}

    /** A table and what its words mean, ended by {@code \n}. */
    public static String of(String key, List<ComparedRow> rows) {
        int seeds = rows.get(0).messages().runs();
        List<List<String>> cells = new ArrayList<>();
        cells.add(List.of(key, "rounds to half", "to 99 %", "to all", "messages each", "know it in the end"));
        for (ComparedRow row : rows) {
            cells.add(List.of(
                    row.value(),
                    Spelling.HUNDREDTHS.range(row.roundsToHalf()),
                    Spelling.HUNDREDTHS.range(row.roundsTo99()),
                    Spelling.HUNDREDTHS.range(row.roundsToAll()),
                    Spelling.TENTHS.range(row.messagesEach()),
                    Spelling.PERCENT.range(row.percentInformed()) + ", all on " + row.completeRuns() + " of " + seeds));
        }
        return new Columns(Set.of()).text(cells) + NOTES.formatted(seeds) + ComparedSitesText.of(key, rows);
    }
}
