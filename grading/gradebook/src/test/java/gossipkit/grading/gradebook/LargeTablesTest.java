package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables near the limits of size, each in a JVM with a heap of 512 MB. */
@Tag("ci")
class LargeTablesTest {

    private static final String NO_ADJUSTMENTS = "name,points,reason\n";
    private static final String MARKED = "1 mark written";

    private final Random random = new Random(1);

    @TempDir
    private Path folder;

    @Test
    @Tag("weekly")
    void aRosterMayHaveMillionsOfCells() throws Exception {
        String roster = table("Login" + ",Quiz".repeat(480), row -> "u" + row + ",1".repeat(480));

        assertThat(summary(roster, NO_ADJUSTMENTS)).contains(MARKED);
    }

    @Test
    @Tag("weekly")
    void aRosterMayHaveAWideHeaderAboveShortRows() throws Exception {
        String roster = table("Login" + ",Quiz".repeat(1_999), row -> "u" + row + ",Ω" + "x".repeat(900));

        assertThat(summary(roster, NO_ADJUSTMENTS)).contains(MARKED);
    }

    @Test
    @Tag("weekly")
    void oneCellMayFillTheFileWithOtherSeparators() throws Exception {
        assertThat(summary("Login,Note\nu1," + "a;b|".repeat(4_900_000), NO_ADJUSTMENTS))
                .contains(MARKED);
    }

    @Test
    @Tag("weekly")
    void namesAndTeamsMayBeLongWhileTheKitLooksForATypo() throws Exception {
        String roster = table("Login,Name,Group", row -> "u" + row + "," + words(12, 35) + "," + words(100, 4));

        assertThat(summary(roster, NO_ADJUSTMENTS + "Somebody Gone,1,bonus")).contains(MARKED);
    }

    @Test
    @Tag("weekly")
    void eachColumnMayHoldAnId() throws Exception {
        String roster = table(
                "Login" + ",SID".repeat(180),
                row -> "u" + row + "," + words(180, 4).replace(' ', ','));

        assertThat(summary(roster, NO_ADJUSTMENTS)).contains(MARKED);
    }

    @Test
    @Tag("weekly")
    void adjustmentsMayHaveMillionsOfIgnoredValues() throws Exception {
        String adjustments =
                table("name,points,reason" + ",".repeat(480), row -> "u" + row + ",1,bonus" + ",1".repeat(480));

        assertThat(summary(table("Login", row -> "u" + row), adjustments)).contains("20000 marks written");
    }

    @Test
    void aLineOfMillionsOfCellsIsRefusedForItsSize() throws Exception {
        assertThat(summary("Login" + ",1".repeat(9_900_000), NO_ADJUSTMENTS))
                .contains("line 1 has more than 2000 columns");
    }

    private static String table(String header, IntFunction<String> row) {
        return IntStream.range(0, Table.ROWS_MAX).mapToObj(row).collect(Collectors.joining("\n", header + "\n", ""));
    }

    private String words(int count, int letters) {
        StringBuilder text = new StringBuilder();
        for (int index = 1; index < count * (letters + 1); index++) {
            text.append(index % (letters + 1) == 0 ? ' ' : (char) random.nextInt('a', 'z'));
        }
        return text.toString();
    }

    private String summary(String roster, String adjustments) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("roster"), roster);
        Files.writeString(folder.resolve("adjustments"), adjustments);
        List<String> command = ThisJava.command();
        command.addAll(List.of("-Xmx512m", "-cp", System.getProperty("java.class.path"), Batch.class.getName()));
        command.add(folder.toString());
        Process batch = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = batch.inputReader().lines().collect(Collectors.joining("\n"));
        batch.waitFor();
        return output;
    }

    /** Marks one submission with the two tables in a folder, and prints the summary. */
    static final class Batch {

        private Batch() {}

        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[0]);
            System.out.println(new TestCourse(folder, Files.readString(folder.resolve("roster")))
                    .handIn("u1.zip")
                    .adjust(Files.readString(folder.resolve("adjustments")))
                    .summary());
        }
    }
}
