package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.EarlySpecimens.Failing;
import gossipkit.grading.cli.EarlySpecimens.SmallNumbers;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyFailureTest {

    private static final Lab LAB = LearnersFolder.RUMOUR;
    private static final String CHECK = "hear.news-is-delivered-once";

    @TempDir
    private Path root;

    private LearnersFolder folder;

    @BeforeEach
    void handOut() throws IOException {
        folder = new LearnersFolder(root);
    }

    @Test
    void anUnwrittenTaskShowsItsTodoOnlyOnATerminal() {
        assertThat(folder.runOnTerminal("grade --task hear").err()).contains(CHECK + "  NOT WRITTEN", "TODO 1");
        assertThat(folder.runOnTerminal("grade --task hear --json").err()).isEmpty();
        assertThat(folder.run("grade --task hear").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "process"})
    @Tag("weekly")
    void theLastFailureComesFirstAndStaticStateChangesNoByte(String isolation) throws IOException {
        folder.answerNothing();
        folder.edit(LAB, "implements Rumours \\{", "$0 static int calls;");
        folder.edit(LAB, "RumourMessage message\\) \\{", "$0 System.out.println(++calls);");
        String command = "grade rumour --isolation " + isolation + " --out " + root.resolve("out");
        KitRun plain = folder.run(command);
        Map<Path, String> files = written();

        KitRun early = folder.runOnTerminal(command);

        assertThat(early.err()).contains(CHECK + "  FAILED").containsOnlyOnce("FAILED");
        assertThat(early.out()).isEqualTo(plain.out());
        assertThat(early.status()).isEqualTo(plain.status());
        assertThat(written()).isEqualTo(files);
    }

    @Test
    void aHiddenSeedStaysHidden() throws IOException {
        folder.answerNothing();
        String secret = "the-secret-of-this-term";
        Path file = Files.writeString(Files.createTempFile(root, "seed", ".txt"), secret);

        assertThat(folder.runOnTerminal("grade --task hear --hidden-seed " + file)
                        .err())
                .contains(CHECK + "  FAILED")
                .doesNotContain(secret, Long.toString(Seed.hidden(secret).value()), "~");
    }

    @Test
    void aHiddenCheckStaysHiddenEvenIfItsRunIsStored() {
        folder.gradeWith(new CheckCatalogue(LAB, List.of(SmallNumbers.class), List.of(Failing.class)));

        assertThat(folder.run("grade --task hear --show-hidden").out()).contains("a secret");
        assertThat(folder.runOnTerminal("grade --task hear").err()).isEmpty();
    }

    @Test
    void anEssentialPropertyIsTriedFirst() {
        assertThat(folder.runOnTerminal("grade swim --task 5").err()).contains("NOT WRITTEN  essential");
    }

    @Test
    void aPropertyShowsWhenItFailsUnlessItsTaskMayNotBeBegun() {
        folder.gradeWith(new CheckCatalogue(LAB, List.of(EarlySpecimens.LargeNumbers.class), List.of()));

        assertThat(folder.runOnTerminal("grade rumour").err()).isEmpty();
        assertThat(folder.runOnTerminal("grade --task hear --seed 2").err()).contains("hear.large  FAILED");
    }

    @Test
    void anOrdinaryTestShowsWithoutAnEarlierGrade() throws IOException {
        folder.edit(LAB, "TODO", "done");
        folder.gradeWith(new CheckCatalogue(LAB, List.of(Failing.class), List.of()));

        assertThat(folder.runOnTerminal("grade rumour").err()).contains("hear.ordinary  FAILED");
    }

    @ParameterizedTest
    @CsvSource({"hear.small, 1, [2]", "hear.small, 2, [7]", "hear.small, 1, [[", "hear.gone, 1, []", "?, 1, []"})
    void aStoredRunThatPassesOrDoesNotFitShowsNothing(String check, long seed, String sample) {
        KitRun run = gradeAfter(new Token(check, seed, sample));

        assertThat(run.err()).isEmpty();
        assertThat(run.status()).isZero();
    }

    @Test
    void aFailureThatTheGradeMissesIsSaidNotToCount() {
        assertThat(gradeAfter(new Token("hear.small", 1, "[7]")).ending(0))
                .contains("hear.small  FAILED", "passes in the runs that count");
    }

    private KitRun gradeAfter(Token stored) {
        folder.gradeWith(new CheckCatalogue(LAB, List.of(SmallNumbers.class), List.of()));
        OutputFolder.writeFile(LastGrades.of(folder.kit()).file(), "damaged\nrumour\trumour\thear\t" + stored + "\t\n");
        return folder.runOnTerminal("grade --task hear");
    }

    private Map<Path, String> written() throws IOException {
        Map<Path, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(file, Files.readString(file));
            }
        }
        return texts;
    }
}
