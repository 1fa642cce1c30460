package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores each hand-in time from Moodle's grading worksheet, with the hash of the code that was graded. The instructor
 * downloads the worksheet and the code separately, so only this record can show that one of them is outdated.
 */
final class HandInRecord {

    private static final String FILE = "hand-ins.csv";

    /** @param graded the lab and which files the hash covers, such as {@code swim code tests} */
    private record Line(String learner, String graded, LocalDateTime time, String hash) {}

    private final String graded;
    private final List<Line> all = new ArrayList<>();

    /** @throws UsageError if the record in that results folder is damaged */
    HandInRecord(Path out, String graded) {
        this.graded = graded;
        Path file = out.resolve(FILE);
        try {
            if (Files.exists(file)) {
                Table.cellsOf(file, "learner", "graded", "time", "hash")
                        .forEach(row ->
                                all.add(new Line(row.get(0), row.get(1), LocalDateTime.parse(row.get(2)), row.get(3))));
            }
        } catch (UsageError | DateTimeParseException e) {
            throw new UsageError(
                    file + " is damaged: restore it, or delete it. Then only the worksheet's times count", e);
        }
    }

    /** Records a hand-in, unless an earlier one has its code or its time. If it is the same one, that is no loss. */
    void add(Learner learner, HandIn now) {
        boolean isNew = of(learner).stream()
                .noneMatch(before -> before.hasCodeOf(now) || before.time().equals(now.time()));
        if (isNew && !now.code().equals(GradedCodeHasher.NONE)) {
            all.add(new Line(keyOf(learner), graded, now.time(), now.code()));
        }
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void replaceHash(String old, String now) {
        all.replaceAll(one -> one.hash.equals(old) ? new Line(one.learner, one.graded, one.time, now) : one);
    }

    List<HandIn> of(Learner learner) {
        String key = keyOf(learner);
        return all.stream()
                .filter(one -> one.learner.equals(key) && one.graded.equals(graded))
                .map(one -> new HandIn(one.hash, one.time, HandIn.Evidence.WORKSHEET))
                .toList();
    }

    static String keyOf(Learner learner) {
        return NormalizedWords.key(learner.key());
    }

    void write(RecordedFolder out) {
        StringBuilder table = new StringBuilder(CsvLine.of("learner", "graded", "time", "hash"));
        all.forEach(one -> table.append(CsvLine.of(one.learner, one.graded, one.time, one.hash)));
        if (!all.isEmpty()) {
            out.write(FILE, table.toString());
        }
    }
}
