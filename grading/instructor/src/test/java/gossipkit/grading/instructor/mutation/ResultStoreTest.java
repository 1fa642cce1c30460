package gossipkit.grading.instructor.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    void otherChecksWithTheSameResultsChangeOneLine() throws IOException {
        List<String> before = Files.readAllLines(file);

        fill("new checks");

        List<String> changed = new ArrayList<>(Files.readAllLines(file));
        assertThat(changed).hasSameSizeAs(before);
        changed.removeAll(before);
        assertThat(changed).singleElement().asString().startsWith("checks ");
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
