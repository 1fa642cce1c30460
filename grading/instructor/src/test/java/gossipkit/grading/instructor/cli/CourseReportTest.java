package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.mutation.KitCopy;
import gossipkit.grading.mutation.ResultStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit report} on PIT's real results for two labs. */
class CourseReportTest {

    @TempDir
    private static Path root;

    private static KitCopy copy;
    private static String home;
    private static KitFolder real;

    @TempDir
    private Path out;

    @BeforeAll
    static void useACopyOfTheKit() throws IOException {
        real = KitFolder.find();
        copy = new KitCopy(root);
        copy.mavenHasMutated();
        copyRecord("seal");
        home = System.setProperty(InheritedSettings.HOME, root.toString());
    }

    @AfterAll
    static void useTheKitAgain() {
        if (home == null) {
            System.clearProperty(InheritedSettings.HOME);
        } else {
            System.setProperty(InheritedSettings.HOME, home);
        }
    }

    @Test
    @Tag("weekly")
    void eachLabHasARowAndAPageThatNamesIt() {
        String screen = report("--lab", "seal,versions", "--min-score", "100").ending(0);

        assertThat(screen).containsSubsequence("versions", "PIT on the reference: ", "100.0 %", "seal", "index.html");
        for (String lab : List.of("versions", "seal")) {
            assertThat(out.resolve("index.html")).content().contains("href=\"" + lab + "/report.html\"");
            assertThat(out.resolve(lab + "/report.html")).content().contains("How good the checks are: " + lab);
            assertThat(out.resolve("report.md")).content().contains("| " + lab + " | ", "checks are: " + lab);
        }
        assertThat(out.resolve("seal/mutation-report.json")).content().contains("Gate.java", "\"pit-");
        assertThat(out.resolve("mutants.json")).hasSameTextualContentAs(out.resolve("versions/mutants.json"));
    }

    @Test
    @Tag("weekly")
    void labsThatTakeTurnsAtTheTopKeepTheirOwnHistories() {
        report("--lab", "versions").ending(0);
        report("--lab", "seal").ending(0);
        assertThat(out.resolve("report.md")).content().contains("checks are: seal", "This is the first one here.");

        report("--lab", "versions").ending(0);
        assertThat(out.resolve("report.md")).content().contains("checks are: versions", "Nothing has changed.");
    }

    @Test
    @Tag("ci")
    void staleResultsHaveNoScoreAndReachNoMinimum() throws IOException {
        Path old = Files.copy(copy.mavenHasMutated(), out.resolve("old.xml"));
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Path record = copyRecord("versions");

        String screen =
                report("--lab", "versions", "--pit", old, "--min-score", "1").ending(1);
        Files.delete(record);

        assertThat(screen).contains("versions: PIT on the reference: stale. Add --with-pit");
        assertThat(out.resolve("report.html")).content().contains("PIT: stale").doesNotContain("PIT in total");
        assertThat(out.resolve("mutation-report.json")).content().doesNotContain("\"pit-");
    }

    @Test
    @Tag("weekly")
    void theCommittedRecordGivesTheSameResultsAsGrading(@TempDir Path other) throws IOException {
        Path cache = ResultStore.cache(copy.kit()).resolve("versions/mutants-1.txt");
        report("--lab", "versions").ending(0);
        Files.delete(cache);
        Path record = copyRecord("versions");
        // The kit's record may be stale.
        KitRun.of("mutants", "--record", "--lab", "versions").ending(0);

        String screen = KitRun.of("report", "--out", other, "--lab", "versions").ending(0);
        Files.delete(record);

        assertThat(cache).as("no mutant was graded").doesNotExist();
        for (String file : List.of("mutants.json", "mutation-report.json")) {
            assertThat(other.resolve(file)).hasSameBinaryContentAs(out.resolve(file));
        }
        assertThat(screen)
                .contains(
                        "written mutants: from the record, not run now", "mutants --lab versions", "last-writer-wins");
        assertThat(fromClassicsOn(other)).isEqualTo(fromClassicsOn(out));
        assertThat(other.resolve("report.html"))
                .content()
                .containsSubsequence(
                        "id=\"classic-last-writer-wins\"", "classic mistake A", "expected", "<svg", "kit replay ");
    }

    private static String fromClassicsOn(Path folder) throws IOException {
        String text = Files.readString(folder.resolve("report.md"));
        return text.substring(text.indexOf("## Classic mutants"));
    }

    @Test
    @Tag("ci")
    void fourChosenMutantsFitOnOneScreen() {
        String screen = KitRun.of(
                        "mutants",
                        "--only",
                        "last-writer-wins,one-clock-for-all,merge-keeps-everything,answers-with-all-it-knows")
                .ending(0);

        assertThat(screen.lines()).hasSizeLessThan(24);
        assertThat(screen)
                .contains("run now", "4 of 4 killed")
                .containsPattern(
                        "last-writer-wins: [\\d.]+ points, not passed: classic mistake A\\s+KILLED by \\w+Checks\\.\\w+");
    }

    @Test
    @Tag("weekly")
    void theReferencesScoreAndThePageComeBeforeTheVariants(@TempDir Path aside) throws IOException {
        List<Path> variants = CourseFolder.entries(copy.kit().variants(Labs.of("versions")));
        for (Path variant : variants.subList(1, variants.size())) {
            Files.move(variant, aside.resolve(variant.getFileName()));
        }

        assertThat(report("--lab", "versions", "--with-pit").ending(0))
                .containsSubsequence(
                        "versions, PIT on the reference: ", "You can open", "variants: run now", "PIT in total");
        assertThat(out.resolve("report.md"))
                .content()
                .contains("This is the first one here.")
                .doesNotContain("before PIT began");
    }

    @Test
    @Tag("ci")
    void aRefutedExclusionFailsTheReportEvenWithoutAMinimum() throws IOException {
        Path instructions = root.resolve("exercise/seal/README.md");
        String text = Files.readString(instructions);
        Files.writeString(instructions, "Nothing is free.");
        KitRun run = report("--lab", "seal");
        Files.writeString(instructions, text);

        assertThat(run.ending(1))
                .contains("error: solution/equivalent-mutations.txt:", "the instructions do not say")
                .doesNotContain("warning");
    }

    @Test
    void wrongOptionsAreRefusedAtOnce() {
        assertThat(report("--min-score", "101").ending(2)).contains("from 0 to 100");
        for (String points : List.of("-1", "100.1", "5%", "NaN")) {
            assertThat(report("--max-drop", points).ending(2))
                    .contains("--max-drop", points)
                    .doesNotContain("Exception");
        }
        assertThat(report("--lab", "swam").ending(2)).contains("no lab \"swam\"");
        assertThat(report("--pit", out.resolve("none.xml")).ending(2)).contains("cannot read", "none.xml");
        assertThat(out).isEmptyDirectory();
    }

    /** With the kit's record of failures, a report grades only the mutants whose lines are stale. */
    private static Path copyRecord(String lab) throws IOException {
        String record = Files.readString(real.failures(Labs.of(lab)));
        return copy.write("mutants/failures/" + lab + ".txt", record, KitCopy.SAVED);
    }

    private KitRun report(Object... options) {
        List<Object> arguments = new ArrayList<>(List.of("report", "--out", out));
        arguments.addAll(List.of(options));
        return KitRun.of(arguments.toArray());
    }
}
