package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.guard.KitGuard;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.MutantRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the kit says after an edit of its own files. */
class EditedKitTest {

    private static final Lab LAB = Labs.of("versions");
    private static final String REFERENCE = "solution/src/main/java/gossipkit/solution/versions";
    private static final String CHECKS = "tests/src/main/java/gossipkit/tests/";
    private static final String RECORD = "mutants/failures/versions.txt";
    private static final String REFUSAL = "the reference of versions fails";

    @TempDir
    private Path root;

    private Subjects subjects;
    private KnownMutant mutant;

    /** The committed record may be stale between releases, so this records one mutant anew. */
    @BeforeEach
    void recordLab() throws IOException {
        copy(REFERENCE);
        // Change the reference, so that no result in the user's cache applies to it.
        edit(REFERENCE + "/VersionedRegister.java", "\\z", "class Unused {}\n");
        subjects = new Subjects(new KitFolder(root));
        mutant = KnownMutants.of(LAB, subjects.mutants().list()).get(0);
        Grader grader = new Grader(CheckCatalogue.of(LAB), SuiteSettings.outcomesOnly());
        new FailureRecord(root.resolve(RECORD), new MutantRun(subjects, grader, FailureRecord.SEED, 1))
                .update(List.of(mutant), Progress.NONE);
    }

    @Test
    void theReferenceIsGradedOnlyOnceItDiffersFromTheRecord() throws IOException {
        assertThat(recordWithFailingReference(0)).doesNotContain(REFUSAL);

        edit(REFERENCE + "/VersionedRegister.java", "Unused", "Edited");

        assertThat(recordWithFailingReference(2))
                .contains(REFUSAL, "with seed 1", root.resolve(REFERENCE).toString())
                .doesNotContain("course");
    }

    @Test
    void theReferenceIsGradedIfTheRecordIsOfOtherChecksOrMissing() throws IOException {
        edit(RECORD, "(?m)^checks ", "checks 0");
        assertThat(recordWithFailingReference(2)).contains(REFUSAL);

        Files.delete(root.resolve(RECORD));
        assertThat(recordWithFailingReference(2)).contains(REFUSAL);
    }

    @Test
    void theZipIsRefusedWithTheSourcesWhoseCodeHasChanged() throws IOException {
        copySourcesOfZip();
        edit(CHECKS + "versions/MergeChecks.java", "\n", " // Why.\r\n");
        edit(CHECKS + "swim/LeaveChecks.java", "\\z", "class OfAnotherLab {}");
        assertThatNoException().isThrownBy(() -> KitGuard.requireUnedited(subjects.kit(), List.of(LAB)));

        edit(CHECKS + "versions/MergeChecks.java", "\\z", "class More {}");
        Files.move(root.resolve(CHECKS + "versions/DeleteChecks.java"), root.resolve(CHECKS + "versions/Mine.java"));

        assertThatThrownBy(() -> KitGuard.requireUnedited(subjects.kit(), List.of(LAB)))
                .hasMessageContainingAll("MergeChecks.java", "DeleteChecks.java", "Mine.java", "visible-checks/LAB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch IN --out", "package shell --out", "handout"})
    void anEditedZipWritesNothing(String command, @TempDir Path desk) throws IOException {
        copySourcesOfZip();
        edit(CHECKS + "versions/MergeChecks.java", "\\z", "class More {}");
        OutputFolder.writeFile(desk.resolve("in/ada/VersionedRegister.java"), "class VersionedRegister {}");
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.replaceAll(word -> word.equals("IN") ? desk.resolve("in").toString() : word);
        words.addAll(List.of(desk.resolve("out").toString(), "--lab", "versions"));

        assertThat(run(subjects, 2, words)).contains("MergeChecks.java", "grades with its jars");
        assertThat(desk.resolve("out")).doesNotExist();
    }

    @Test
    void checksThatCannotBeTriedOnAReferenceGiveNoPackage() throws IOException {
        PathUtils.deleteDirectory(root.resolve(REFERENCE));
        String out = root.resolve("out").toString();

        assertThat(run(subjects, 2, List.of("package", "shell", "--lab", "versions", "--out", out)))
                .contains(
                        "must first be tried on its reference",
                        root.resolve(REFERENCE).toString());
        assertThat(root.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"handout --update", "package github --out"})
    void aKitInsideAHandoutDoesNotWorkOnIt(String command, @TempDir Path handout) throws IOException {
        OutputFolder.writeFile(handout.resolve("grading/jars/kit.jar"), "");
        Files.createDirectories(handout.resolve("gossip-kit/solution"));
        subjects = new Subjects(new KitFolder(handout.resolve("gossip-kit")));
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.add(handout.toString());

        assertThat(run(subjects, 2, words)).contains("gossip-kit lies in the handout");
    }

    private void copySourcesOfZip() throws IOException {
        copy("tests/src/main/java");
        copy("exercise/src/main/java");
        copy("grading/src/handout");
        Files.createFile(root.resolve("grading/gossipkit-grading.jar"));
    }

    private String recordWithFailingReference(int exitCode) {
        SubjectLoader failing = sources -> {
            throw new Ungradable(Verdict.NOT_COMPILED, "solution", "';' expected");
        };
        return run(failing, exitCode, List.of("mutants", "--record", "--lab", "versions"));
    }

    private String run(SubjectLoader loader, int exitCode, List<String> words) {
        Equipment equipment = new Equipment(
                subjects, loader, () -> null, CheckCatalogue::of, SuiteSettings.outcomesOnly(), () -> List.of(mutant));
        StringWriter screen = new StringWriter();
        int found = Kit.commandLine(equipment)
                .setOut(new PrintWriter(screen))
                .setErr(new PrintWriter(screen))
                .execute(words.toArray(String[]::new));
        assertThat(found).as(screen.toString()).isEqualTo(exitCode);
        return screen.toString();
    }

    private void copy(String folder) throws IOException {
        CodeSources.write(CodeSources.contents(Checkout.path(folder), any -> true), root.resolve(folder));
    }

    private void edit(String file, String pattern, String replacement) throws IOException {
        Files.writeString(
                root.resolve(file), Files.readString(root.resolve(file)).replaceFirst(pattern, replacement));
    }
}
