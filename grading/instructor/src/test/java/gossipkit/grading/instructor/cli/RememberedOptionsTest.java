package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.instructor.batch.OptionsFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.OptionSpec;

class RememberedOptionsTest {

    /** With the reason for each. */
    private static final Map<String, String> NOT_REMEMBERED = Map.ofEntries(
            Map.entry("out", "names the folder"),
            Map.entry("forget", "edits what the folder keeps"),
            Map.entry("lab", "the submissions tell it"),
            Map.entry("tests", "a folder of the other kind is refused"),
            Map.entry("overwrite", "is consent to replace the marks of one roster"),
            Map.entry("show-hidden", "a later run must not reveal hidden checks by accident"),
            Map.entry("isolation", "a file must not switch the sandbox off"),
            Map.entry("unsafe", "a file must not switch the sandbox off"),
            Map.entry("queue", "may hold a password"),
            Map.entry("jobs", "changes no result"),
            Map.entry("no-mutants", "only saves time in the instructor's analysis"),
            Map.entry("earlier", "only adds to the instructor's analysis"),
            Map.entry("debug", "changes no result"),
            Map.entry("help", "runs nothing"));

    @TempDir
    private Path folder;

    @Test
    void eachOptionOfBatchIsRememberedOrDeclaredAsNot() {
        List<String> declared = new ArrayList<>(KeptOptions.NAMES);
        declared.removeAll(List.of(OptionsFolder.NOTES, OptionsFolder.PATTERN));
        declared.addAll(NOT_REMEMBERED.keySet());
        List<OptionSpec> options = Kit.commandLine(Equipment.ofKit())
                .getSubcommands()
                .get("batch")
                .getCommandSpec()
                .options();

        assertThat(options)
                .map(option -> option.longestName().substring(2))
                .containsExactlyInAnyOrderElementsOf(declared);
    }

    @Test
    @Tag("ci")
    void aRerunRevealsTheSameUntilTheOptionsAreDropped() {
        batch("--isolation=none", "--hint=3", "--show-hidden", "--anonymous", "--seed=5");

        assertThat(batch("--isolation=none"))
                .contains("using --hint (3)", "graded now: 0", "last run: 0")
                .doesNotContain("show-hidden");
        assertThat(folder.resolve("in-grades/class.json")).content().doesNotContain("noether");
        assertThat(batch("--isolation=none", "--forget=hint,anonymous")).containsOnlyOnce("using --");
        assertThat(folder.resolve("in-grades/class.json")).content().contains("noether");
        assertThat(folder.resolve("in-grades/terms").toFile().list())
                .containsOnly(RecordedFolder.RECORD, "lab.txt", "seed.txt");
    }

    private String batch(String... options) {
        OutputFolder.writeFile(
                folder.resolve("in/noether/VersionedRegister.java"), DownloadsTest.source("VersionedRegister", "?"));
        Stream<Object> usual = Stream.of("batch", folder.resolve("in"), "--jobs=1");
        return KitRun.of(Stream.concat(usual, Stream.of(options)).toArray()).ending(0);
    }
}
