package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultStoreTest {

    private static final Note NOTE = new Note("two\nlines");

    private Path file;

    record Note(String text) {}

    @BeforeEach
    void keepTwoResults(@TempDir Path folder) {
        file = folder.resolve("results.txt");
        fill("old checks");
    }

    @Test
    void aResultIsFoundOnlyForItsOwnChecksAndCode() {
        assertThat(open("old checks").find("variant one", "code", Note.class)).contains(NOTE);
        assertThat(open("old checks").find("variant one", "other code", Note.class))
                .isEmpty();
        assertThat(find("new checks", "variant one")).isEmpty();
    }

    @Test
    void aRenewedHeaderMakesNoOldResultCurrent() throws IOException {
        String old = Files.readString(file);
        fill("new checks");
        Files.writeString(file, old.replaceFirst("checks \\w+", line("checks ")));

        assertThat(find("new checks", "two")).isEmpty();
        assertThat(find("new checks", "variant one")).isEmpty();
    }

    @Test
    void aLineFromOtherChecksIsComputedAgainAndCostsOnlyItself() throws IOException {
        String old = line("two ");
        fill("new checks");
        Files.writeString(file, Files.readString(file).replace(line("two "), old));
        Note computed = new Note("computed");

        assertThat(open("new checks").get("two", "code", Note.class, () -> computed))
                .isEqualTo(computed);
        assertThat(find("new checks", "two")).contains(computed);
        assertThat(find("new checks", "variant one")).contains(NOTE);
    }

    @Test
    void anInterruptedUpdateKeepsWhatItHasDoneAndNoOlderLine() {
        open("new checks").put("two", "code", NOTE);

        assertThat(find("new checks", "two")).contains(NOTE);
        assertThat(find("new checks", "variant one")).isEmpty();
    }

    @Test
    void aDamagedLineCostsOnlyItselfAndLineEndsNothing() throws IOException {
        Files.writeString(
                file, Files.readString(file).replaceFirst("lines", "words").replace("\n", "\r\n"));

        assertThat(find("old checks", "two")).isEmpty();
        assertThat(find("old checks", "variant one")).contains(NOTE);
    }

    @Test
    void aFileWithBothSidesOfAMergeCountsAsEmpty() throws IOException {
        String old = Files.readString(file);
        open("new checks").put("two", "code", NOTE);
        Files.writeString(file, Files.readString(file) + "=======\n" + old);

        assertThat(find("new checks", "variant one")).isEmpty();
    }

    private String line(String prefix) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    private void fill(String checks) {
        ResultStore store = open(checks);
        store.put("variant one", "code", NOTE);
        store.put("two", "code", NOTE);
    }

    private Optional<Note> find(String checks, String id) {
        return open(checks).find(id, "code", Note.class);
    }

    private ResultStore open(String checks) {
        return new ResultStore(file, "# Notes.\n", checks);
    }
}
