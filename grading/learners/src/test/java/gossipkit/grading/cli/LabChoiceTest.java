package gossipkit.grading.cli;

import static gossipkit.grading.cli.LearnersFolder.RUMOUR;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Token;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabChoiceTest {

    private static final String CHECK = "hear.news-is-delivered-once";

    private LearnersFolder folder;

    @BeforeEach
    void handOut(@TempDir Path root) throws IOException {
        folder = new LearnersFolder(root);
    }

    @Test
    void anItemACheckAndATokenTellTheirLab() {
        assertThat(folder.run("replay " + new Token(CHECK, 1, "[]")).ending(1)).contains("RumourProtocol.java");
        assertThat(folder.run("replay " + CHECK).ending(1)).contains("RumourProtocol.java");
        assertThat(folder.run("grade --task hear").ending(1)).contains("  rumour, seed 1");
    }

    @Test
    void onlyAnUntouchedStarterLeadsToTheGuide() throws IOException {
        Path pages = Files.createDirectories(folder.kit().instructions(LearnersFolder.RUMOUR));
        Files.writeString(pages.resolve("GUIDE.md"), "# The first hour");

        assertThat(folder.run("grade --task hear").ending(1)).endsWith("Start with exercise/rumour/GUIDE.md\n");
        folder.answerNothing();
        assertThat(folder.run("grade --task hear").ending(1)).doesNotContain("GUIDE.md");
    }

    @Test
    void anItemOfSeveralLabsMeansTheBegunOne() throws IOException {
        KitRun untouched = folder.run("grade --task merge");
        assertThat(untouched.err()).contains("the labs versions, sets", " each have a task merge. Using versions;");

        folder.edit(Labs.of("sets"), "TODO 1: merge", "TODO 1: soon");
        KitRun begun = folder.run("grade --task merge");
        assertThat(begun.out()).contains("  sets, seed 1");
        assertThat(begun.err()).isEmpty();
    }

    @Test
    void aCheckOfASharedItemMeansTheLabThatHasIt() throws IOException {
        folder.edit(Labs.of("sets"), "TODO 1: merge", "TODO 1: soon");
        KitRun run = folder.run("replay merge.replicas-agree-on-a-conflict-and-on-its-end");

        assertThat(run.ending(1)).contains("VersionedRegister.java");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void anItemOfAnotherLabGetsThatLabsCommand() {
        assertThat(folder.run("grade sets --task hear").ending(2)).contains("grading/kit grade rumour --task hear");
        assertThat(folder.run("replay " + CHECK + " sets").ending(2)).contains("replay " + CHECK + " rumour");
    }

    @Test
    void aBareGradeOfAnUntouchedLabPointsToTheBegunOne() throws IOException {
        folder.edit(RUMOUR, "// TODO 1: deliver", "int mine; // TODO 1: deliver");

        assertThat(folder.run("grade").ending(1))
                .contains("  exercise (lab swim), seed 1")
                .doesNotContain("isolation")
                .endsWith("For your own work, run:\n    grading/kit grade rumour\n");
    }

    @Test
    void aWorkflowGetsTheBegunLabsAndAnnotationsAtTheLearnersLines(@TempDir Path out) throws IOException {
        assertThat(folder.run("labs --begun").ending(0)).isEmpty();
        folder.edit(RUMOUR, "// TODO 1: deliver", "mine(); // TODO 1: deliver");

        assertThat(folder.run("labs --begun").ending(0)).isEqualTo("rumour\n");
        folder.run("grade rumour --out " + out).ending(3);
        assertThat(out.resolve("annotations.txt"))
                .content()
                .startsWith("::error file=exercise/src/main/java/gossipkit/exercise/rumour/RumourProtocol.java,line=");
    }

    @Test
    void aCommentDoesNotBeginALab() throws IOException {
        folder.edit(RUMOUR, "// TODO 1: deliver", "/* later */ // done on Monday");

        assertThat(folder.run("labs --begun").ending(0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RumourProtocol.java", "exercise/rumour/RumourProtocol.java"})
    void aClassInAnotherFolderIsGradedAsInABatch(String place, @TempDir Path out) throws IOException {
        Path upload = folder.kit().root().resolve(place);
        OutputFolder.writeFile(upload, Files.readString(folder.source(RUMOUR)));
        assertThat(folder.run("labs --begun").ending(0)).isEmpty();

        Files.writeString(upload, "package gossipkit.exercise.rumour; public class RumourProtocol {");
        assertThat(folder.run("labs --begun").ending(0)).isEqualTo("rumour\n");
        folder.run("grade rumour --out " + out).ending(3);
        assertThat(out.resolve("annotations.txt")).content().startsWith("::error file=" + place + ",line=1");

        folder.answerNothing();
        folder.run("grade rumour --task 1").ending(1);
    }

    @Test
    void aClassInTheFolderOfAnotherLabBeginsItsOwnLab() throws IOException {
        Path upload = folder.kit().exercise(Labs.of("sets")).resolve("RumourProtocol.java");
        Files.writeString(upload, "package gossipkit.exercise.rumour; public class RumourProtocol {");

        assertThat(folder.run("labs --begun").ending(0).lines()).contains("rumour");
        assertThat(folder.run("grade rumour").ending(3)).contains("sets/RumourProtocol.java");
    }

    @Test
    void aHelperInAnotherFolderIsCompiledAsInABatch() throws IOException {
        folder.answerNothing();
        folder.edit(RUMOUR, "// TODO 1: deliver", "new Diary(); // TODO 1: deliver");
        Files.writeString(
                folder.kit().root().resolve("Diary.java"), "package gossipkit.exercise.rumour; class Diary {}");

        assertThat(folder.run("grade rumour --task 1").ending(1)).contains("Diary.java");
    }

    @Test
    void otherLineEndsDoNotBeginALab() throws IOException {
        folder.edit(RUMOUR, "\n", "\r\n");

        assertThat(Labs.all()).noneMatch(new StarterChanges(folder.kit())::isBegun);
    }

    @Test
    void anotherEncodingDoesNotBeginALab() throws IOException {
        Path file = folder.kit().exercise(RUMOUR).resolve("RumourProtocol.java");
        Files.writeString(file, Files.readString(file), StandardCharsets.UTF_16);

        assertThat(Labs.all()).noneMatch(new StarterChanges(folder.kit())::isBegun);
    }

    @Test
    void withoutChecksumsALabIsBegunWhenItsFirstStubsAreGone() throws IOException {
        Files.delete(folder.kit().root().resolve(StarterChanges.FILE));
        folder.answerNothing();

        assertThat(Labs.all())
                .filteredOn(new StarterChanges(folder.kit())::isBegun)
                .containsExactly(RUMOUR);
    }
}
