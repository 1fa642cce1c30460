package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** The reports so far in a folder, the oldest first, in short. */
record History(List<HistoryEntry> entries) {

    static final String FILE = "history.json";

    private static final int SCHEMA = 1;
    private static final int REPORTS_MAX = 20;

    private record Stored(int schema, ArrayNode reports) {}

    /**
     * That of a folder; empty if there is none.
     *
     * @throws UsageError if it cannot be read
     */
    static History in(Path folder) {
        Path file = folder.resolve(FILE);
        if (Files.notExists(file)) {
            return new History(List.of());
        }
        try {
            Stored stored = WireText.read(TextFile.contentOf(file), Stored.class);
            if (stored == null || stored.schema != SCHEMA || stored.reports == null) {
                throw foreign(file);
            }
            List<HistoryEntry> entries = new ArrayList<>();
            for (JsonNode report : stored.reports) {
                entries.add(HistoryEntry.read(report).orElseThrow(() -> foreign(file)));
            }
            return new History(List.copyOf(entries));
        } catch (IOException | JacksonException e) {
            throw foreign(file);
        }
    }

    private static UsageError foreign(Path file) {
        return new UsageError(file + " is not a history that this kit has written: move it away to begin a new one");
    }

    /** Only the reports of that lab. */
    History about(Lab lab) {
        return new History(entries.stream()
                .filter(entry -> entry.report().lab().equals(Optional.of(lab)))
                .toList());
    }

    List<Snapshot> reports() {
        return entries.stream().map(HistoryEntry::report).toList();
    }

    Optional<Snapshot> last() {
        return reports().stream().reduce((earlier, later) -> later);
    }

    /** With one more, unless it says the same as the last; the oldest go. */
    History with(Snapshot report) {
        if (last().equals(Optional.of(report))) {
            return this;
        }
        List<HistoryEntry> all = new ArrayList<>(entries);
        all.add(new HistoryEntry(WireText.of(report), report));
        return new History(List.copyOf(all.subList(Math.max(0, all.size() - REPORTS_MAX), all.size())));
    }

    /** As the file's text. */
    String text() {
        String reports = entries.stream().map(HistoryEntry::json).collect(Collectors.joining(","));
        return "{\"schema\":" + SCHEMA + ",\"reports\":[" + reports + "]}\n";
    }
}
