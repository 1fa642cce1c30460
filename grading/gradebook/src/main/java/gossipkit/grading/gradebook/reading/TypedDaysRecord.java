package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.table.Table;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Remembers which code a learner had handed in when the instructor entered late days. Those days also apply to code
 * that arrives later, so the instructor gets a notice if the code changes.
 */
final class TypedDaysRecord {

    private static final String FILE = "code-with-days.csv";

    /** @param graded the lab and which files the hash covers, such as {@code swim code tests}, and any named commit */
    private record Entry(String graded, String days, String hash) {}

    private final String graded;
    private final Map<String, Entry> byLearner = new TreeMap<>();

    /** @throws UsageError if the record in that results folder is damaged */
    TypedDaysRecord(Path out, String graded) {
        this.graded = graded;
        Path file = out.resolve(FILE);
        try {
            if (Files.exists(file)) {
                Table.cellsOf(file, "learner", "graded", "days", "hash")
                        .forEach(row -> byLearner.put(row.get(0), new Entry(row.get(1), row.get(2), row.get(3))));
            }
        } catch (UsageError e) {
            throw new UsageError(file + " is damaged: restore it, or delete it", e);
        }
    }

    /**
     * Records the code's hash, or returns a notice if the same days were entered for other code. The old hash then
     * stays, so each batch repeats the notice until the instructor changes the days or deletes the line.
     */
    Optional<Notice> add(Learner learner, BigDecimal days, Optional<String> commit, String hash) {
        String key = HandInRecord.keyOf(learner);
        Entry now = new Entry(
                graded + commit.map(" at "::concat).orElse(""),
                days.stripTrailingZeros().toPlainString(),
                hash);
        Entry first = byLearner.merge(
                key, now, (old, any) -> old.graded.equals(now.graded) && old.days.equals(now.days) ? old : now);
        return first.equals(now)
                ? Optional.empty()
                : Optional.of(new Notice(
                        Notice.Kind.HAND_IN,
                        "the code has changed since you set days to " + now.days + ", which still counts",
                        "change or remove the days. To keep them, delete the line of learner " + key + " in " + FILE));
    }

    boolean isEmpty() {
        return byLearner.isEmpty();
    }

    void replaceHash(String old, String now) {
        byLearner.replaceAll((learner, one) -> one.hash.equals(old) ? new Entry(one.graded, one.days, now) : one);
    }

    void write(RecordedFolder out) {
        StringBuilder table = new StringBuilder(CsvLine.of("learner", "graded", "days", "hash"));
        byLearner.forEach((learner, one) -> table.append(CsvLine.of(learner, one.graded, one.days, one.hash)));
        if (!byLearner.isEmpty()) {
            out.write(FILE, table.toString());
        }
    }
}
