package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.endtoend.install.Machine;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.mutants.FilePatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The procedures of the manual work as they are written, with the zip of this build. An {@code sh} block is
 * run. A {@code text} block quotes the file that the paragraph before it names last, or else the screen. Any other
 * block is saved as that file, but a {@code diff} is applied to it if it exists.
 */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class RecipesIT {

    private static final Path DOCS = Checkout.path("grading/docs");
    private static final String TWO_HOUR_LAB = "SET-A-LAB.md#teach-a-two-hour-lab";
    private static final Map<String, String> PREREQUISITES = Map.of(
            "SET-A-LAB.md#update-the-handout",
            "SET-A-LAB.md#hand-out-the-lab",
            "GIVE-FEEDBACK.md#return-the-reports",
            "COLLECT-WORK.md#collect-git-repositories");

    @TempDir
    private static Path shared;

    @TempDir
    private Path folder;

    @BeforeAll
    static void installTheKitAndGradeTheSamples() throws Exception {
        Stream.of("unzip", "git").forEach(Programs::require);
        Programs.requireSandbox();
        run("unzip -q '" + Checkout.path(Machine.ZIP).toAbsolutePath() + "'", shared, 0);
        String samples = Files.readString(Checkout.path("grading/src/test/resources/manual/samples.sh"))
                .replace(
                        "@submissions@",
                        Markdown.read(DOCS.resolve("README.md"))
                                .all(FencedCodeBlock.class)
                                .get(0)
                                .getLiteral());
        run(samples, Files.createDirectory(shared.resolve("samples")), 0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET-A-LAB.md#change-the-points",
                "SET-A-LAB.md#teach-a-short-lab",
                "SET-A-LAB.md#update-the-handout",
                "COLLECT-WORK.md#grade-a-folder-or-a-download",
                "COLLECT-WORK.md#grade-git-repositories",
                "COLLECT-WORK.md#keep-the-random-choices-secret",
                "COLLECT-WORK.md#grade-learners-tests",
                "GIVE-MARKS.md#get-the-marks",
                "GIVE-MARKS.md#deduct-points-for-late-work",
                "GIVE-MARKS.md#give-an-extension-or-change-a-mark",
                "GIVE-MARKS.md#add-points-that-you-mark-yourself",
                "GIVE-MARKS.md#mark-teams",
                "GIVE-FEEDBACK.md#comment-on-a-mistake-or-a-submission",
                "GIVE-FEEDBACK.md#find-copied-code",
                "GIVE-FEEDBACK.md#return-the-reports",
                "REGRADE.md#preview-a-change",
                "REGRADE.md#answer-a-complaint",
                "REGRADE.md#drop-a-faulty-check",
                "WRITE-A-CHECK.md#from-a-bug-to-a-check",
                "ADD-A-RULE.md#add-a-rule",
                "IMPORTING.md#import-your-project",
                "IMPORTING.md#hand-out-your-own-starter",
                "IMPORTING.md#hide-a-test",
                "IMPORTING.md#let-learners-write-only-tests",
                "PLATFORMS.md#grade-after-each-upload"
            })
    void aRecipeGivesTheResultThatItShows(String link) throws Exception {
        follow(link, copyOfSamples());
    }

    @Test
    void theFirstThreeTasksGetAllPointsInTheTwoHourLab() throws Exception {
        Path term = copyOfSamples();
        follow(TWO_HOUR_LAB, term);
        EditedReference.afterTask(Labs.of("swim"), 3)
                .files()
                .forEach((name, text) -> OutputFolder.writeFile(term.resolve("ada/" + name), text));

        assertThat(run("kit grade ada --course course", term, 0))
                .contains("passed: 100.0 of 100")
                .doesNotContain("DEBRIEF.md");
    }

    private Path copyOfSamples() throws Exception {
        run("cp -a '" + shared.resolve("samples") + "/.' .", folder, 0);
        return folder.resolve("term");
    }

    private static void follow(String link, Path term) throws Exception {
        if (PREREQUISITES.containsKey(link)) {
            follow(PREREQUISITES.get(link), term);
        }
        String[] pageAndAnchor = link.split("#");
        String screen = "";
        for (Node node : Markdown.read(DOCS.resolve(pageAndAnchor[0])).section(pageAndAnchor[1])) {
            if (node instanceof FencedCodeBlock block) {
                String text = block.getLiteral();
                Optional<Path> file = fileNamedBefore(block).map(term::resolve);
                switch (block.getInfo()) {
                    case "sh" -> screen = run(text, term, exitCodeNamedAfter(block));
                    case "text" ->
                        assertThat(file.isPresent() ? Files.readString(file.get()) : screen)
                                .as(link)
                                .containsSubsequence(text.lines().toList());
                    case String kind
                    when kind.equals("diff") && Files.exists(file.orElseThrow()) -> edit(file.get(), text);
                    default -> Files.writeString(file.orElseThrow(), text);
                }
            }
        }
        assertThat(screen).as("the output of " + link).isNotBlank();
    }

    private static void edit(Path file, String hunk) throws IOException {
        SortedMap<String, String> before = new TreeMap<>(Map.of("Edited.java", Files.readString(file)));
        Files.writeString(
                file, FilePatch.applyAll("+++ Edited.java\n@@\n" + hunk, before).get("Edited.java"));
    }

    private static Optional<String> fileNamedBefore(Node block) {
        return Markdown.below(block.getPrevious(), Code.class).stream()
                .map(Code::getLiteral)
                .reduce((earlier, later) -> later);
    }

    private static int exitCodeNamedAfter(Node block) {
        return Markdown.textOf(block.getNext()).contains("the exit code is 1") ? 1 : 0;
    }

    private static String run(String script, Path directory, int exitCode) throws Exception {
        Path kit = shared.resolve("gossip-kit-" + KitVersion.text());
        ProcessBuilder bash = new ProcessBuilder("bash", "-ec", script).directory(directory.toFile());
        bash.environment().put("KIT_FOLDER", kit.toString());
        bash.environment().put("PATH", kit + ":" + System.getenv("PATH"));
        bash.environment().put("JAVA_HOME", System.getProperty("java.home"));
        bash.environment().put("XDG_CACHE_HOME", shared.resolve("cache").toString());
        return Machine.outputOf(bash, exitCode);
    }
}
