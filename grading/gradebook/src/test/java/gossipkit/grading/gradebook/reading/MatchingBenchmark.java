package gossipkit.grading.gradebook.reading;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the time to match 300 and 3,000 learners. Run it by name: it is no test. */
class MatchingBenchmark {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ds-lab-u%1$d",
                "Lab_u%1$d_attempt_2027-03-01-10-00-00_A.java",
                "%1$d-8 - Ann %2$s - Mar 1, 2027 900 AM",
                "%2$s_Ann_u%1$d_%1$d"
            })
    void tenTimesAsManyLearners(String name) throws IOException {
        long large = nanos(name, 3_000);
        long small = nanos(name, 300);
        System.out.printf(
                Locale.ROOT, "%s: %d ms, %.1f times as long%n", name, large / 1_000_000, (double) large / small);
    }

    private long nanos(String name, int learners) throws IOException {
        Path in = Files.createDirectory(folder.resolve("in" + learners));
        StringBuilder rows = new StringBuilder("Name,Username\n");
        for (int id = 10_000; id < 10_000 + learners; id++) {
            String family = ("" + id)
                    .chars()
                    .mapToObj(digit -> Character.toString(digit - '0' + 'a'))
                    .collect(Collectors.joining());
            rows.append("Ann " + family + ",u" + id + "\n");
            Files.createFile(in.resolve(String.format(Locale.ROOT, name, id, family)));
        }
        Table table = Table.read(Files.writeString(folder.resolve("roster.csv"), rows), Roster.LAYOUT, warning -> {});
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long start = System.nanoTime();
            Roster roster = Roster.of(table);
            SubmissionDownload found = SubmissionDownload.in(in, Optional.of(roster));
            SubmissionAuthors attribution = new SubmissionAuthors(roster, found.submissions(), found, Origins.UNKNOWN);
            best = Math.min(best, System.nanoTime() - start);
            assertThat(roster.learners())
                    .allMatch(one -> attribution.onlySubmissionOf(one).isPresent());
        }
        return best;
    }
}
