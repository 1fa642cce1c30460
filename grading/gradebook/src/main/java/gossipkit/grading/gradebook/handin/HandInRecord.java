package gossipkit.grading.gradebook.handin;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores each hand-in time from Moodle's grading worksheet, with the hash of the code that was graded. The instructor
 * downloads the worksheet and the code separately, so only this record can show that one of them is outdated.
 */
final class HandInRecord {

    private static final String FILE = "hand-ins.csv";

    /** @param graded the lab and which files the hash covers, such as {@code swim code tests} */
    private record HandIn(String learner, String graded, LocalDateTime time, String hash) {}

    /** The time that counts, and what the instructor should check. */
    record Doubt(LocalDateTime time, String text, String remedy) {}

    private final String graded;
    private final List<HandIn> all = new ArrayList<>();

    /** @throws UsageError if the record in that results folder is damaged */
    HandInRecord(Path out, String graded) {
        this.graded = graded;
        Path file = out.resolve(FILE);
        try {
            if (Files.exists(file)) {
                Table.cellsOf(file, "learner", "graded", "time", "hash")
                        .forEach(row -> all.add(
                                new HandIn(row.get(0), row.get(1), LocalDateTime.parse(row.get(2)), row.get(3))));
            }
        } catch (UsageError | DateTimeParseException e) {
            throw new UsageError(
                    file + " is damaged: restore it, or delete it. Then only the worksheet's times count", e);
        }
    }

    /** Records a hand-in, unless it contradicts an earlier one. Then this and each later batch get a doubt. */
    Optional<Doubt> add(Learner learner, LocalDateTime time, String hash) {
        HandIn now = new HandIn(NormalizedWords.key(learner.key()), graded, time, hash);
        if (hash.equals(GradedCodeHasher.NONE) || all.contains(now)) {
            return Optional.empty();
        }
        List<HandIn> earlier = handInsOf(learner);
        String advice =
                "download the submissions and the worksheet again. To accept both as they are, delete the lines of learner "
                        + now.learner + " in " + FILE;
        for (HandIn before : earlier) {
            if (before.hash.equals(hash)) {
                String text = "the hand-in time has changed from " + PlatformDate.text(before.time) + " to "
                        + PlatformDate.text(time) + ", but the code has not, so the earlier time counts";
                return Optional.of(new Doubt(time.isBefore(before.time) ? time : before.time, text, advice));
            }
        }
        if (earlier.stream().anyMatch(before -> before.time.equals(time))) {
            return Optional.of(new Doubt(time, "the code has changed, but its hand-in time has not", advice));
        }
        all.add(now);
        return Optional.empty();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void replaceHash(String old, String now) {
        all.replaceAll(one -> one.hash.equals(old) ? new HandIn(one.learner, one.graded, one.time, now) : one);
    }

    List<LocalDateTime> timesOf(Learner learner) {
        return handInsOf(learner).stream().map(HandIn::time).toList();
    }

    private List<HandIn> handInsOf(Learner learner) {
        String key = NormalizedWords.key(learner.key());
        return all.stream()
                .filter(one -> one.learner.equals(key) && one.graded.equals(graded))
                .toList();
    }

    void write(OutputFolder out) {
        StringBuilder table = new StringBuilder(CsvLine.of("learner", "graded", "time", "hash"));
        all.forEach(one -> table.append(CsvLine.of(one.learner, one.graded, one.time, one.hash)));
        if (!all.isEmpty()) {
            out.write(FILE, table.toString());
        }
    }
}
