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
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The reports so far in a folder, the oldest first, in short.
 *
 * @param schema of this file
 * @param reports what each said
 */
record History(int schema, List<Snapshot> reports) {

    static final String FILE = "history.json";

    private static final int SCHEMA = 1;
    private static final int REPORTS_MAX = 20;

    /**
     * That of a folder; empty if there is none.
     *
     * @throws UsageError if it cannot be read
     */
    static History in(Path folder) {
        Path file = folder.resolve(FILE);
        if (Files.notExists(file)) {
            return new History(SCHEMA, List.of());
        }
        try {
            History history = WireText.read(TextFile.contentOf(file), History.class);
            if (history == null
                    || history.reports == null
                    || !history.reports.stream().allMatch(History::isWhole)) {
                throw foreign(file);
            }
            return history;
        } catch (IOException e) {
            throw foreign(file);
        }
    }

    private static boolean isWhole(Snapshot report) {
        return report != null && report.checks() != null && report.mutants() != null && report.survivors() != null;
    }

    private static UsageError foreign(Path file) {
        return new UsageError(file + " is not a history that this kit has written: move it away to begin a new one");
    }

    /** Only the reports of that lab. */
    History about(Lab lab) {
        return new History(
                schema,
                reports.stream()
                        .filter(report -> report.lab().equals(Optional.of(lab)))
                        .toList());
    }

    Optional<Snapshot> last() {
        return reports.isEmpty() ? Optional.empty() : Optional.of(reports.get(reports.size() - 1));
    }

    /** That part of the last report that has it. A report without PIT in between thus hides no change. */
    <T> Optional<T> latest(Function<Snapshot, T> part) {
        return reports.stream().map(part).filter(Objects::nonNull).reduce((earlier, later) -> later);
    }

    /** With one more, unless it says the same as the last; the oldest go. */
    History with(Snapshot report) {
        if (last().equals(Optional.of(report))) {
            return this;
        }
        List<Snapshot> all = new ArrayList<>(reports);
        all.add(report);
        return new History(schema, List.copyOf(all.subList(Math.max(0, all.size() - REPORTS_MAX), all.size())));
    }

    /** As the file's text. */
    String text() {
        return WireText.of(this) + "\n";
    }
}
