package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.endtoend.install.Machine;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The manual works for an instructor who has only the zip of this build. */
class TutorialIT {

    private static final Path ZIP = Checkout.path(Machine.ZIP);

    @TempDir
    private Path folder;

    @Test
    void theZipHasNoBrokenLink() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(ZIP)) {
            assertThat(new Links().brokenIn(zip.getPath("/gossip-kit-" + KitVersion.text())))
                    .isEmpty();
        }
    }

    @Test
    @Tag("weekly")
    @EnabledOnOs(OS.LINUX)
    void itsCommandsLeadToTheGradebookThatItShows() throws Exception {
        Stream.of("unzip", "git").forEach(Programs::require);
        Programs.requireSandbox();
        Files.copy(ZIP, folder.resolve(ZIP.getFileName()));
        List<FencedCodeBlock> blocks =
                Markdown.read(Checkout.path("grading/docs/TUTORIAL.md")).all(FencedCodeBlock.class);

        run(blocks.stream().map(TutorialIT::script).collect(Collectors.joining()));

        Path results = folder.resolve("grades");
        assertThat(results.resolve("canvas/marks.csv")).hasSameTextualContentAs(folder.resolve("shown.csv"));
        assertThat(CodeSources.filesIn(results).values())
                .filteredOn(file ->
                        file.toString().endsWith(".json") && !file.getParent().endsWith("kept"))
                .contains(results.resolve("exports.json"))
                .allSatisfy(Schemas::assertValid);
        assertThat(folder.resolve("handout/.github/workflows/grade.yml")).isNotEmptyFile();
        assertThat(results.resolve("reports/aturing/report.html")).content().contains("no indirect probe");
        assertThat(new WorkingFolder(folder).git("-C hosted/swim-aturing show feedback:report.html"))
                .contains("no indirect probe");
    }

    /** The tutorial has one block of each kind that is not a command, so the kind tells the file. */
    private static String script(FencedCodeBlock block) {
        String save = "cat > %s <<'END'\n%sEND\n";
        return switch (block.getInfo()) {
            case "yaml" -> save.formatted("course/course.yaml", block.getLiteral());
            case "csv" -> save.formatted("export.csv", block.getLiteral());
            case "text" -> save.formatted("shown.csv", block.getLiteral());
            default -> block.getLiteral();
        };
    }

    private void run(String script) throws Exception {
        ProcessBuilder bash = new ProcessBuilder("bash", "-exc", script).directory(folder.toFile());
        bash.environment().put("JAVA_HOME", System.getProperty("java.home"));
        bash.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        Machine.outputOf(bash, 0);
    }
}
