package gossipkit.grading.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.MutantModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KitMutantsTest {

    private static final Lab LAB = Labs.flagship();

    @TempDir
    Path folder;

    private final KitMutants mutants = new KitMutants(Fixtures::catalogue);
    private KitFolder kit;

    @BeforeEach
    void aKit() throws IOException {
        kit = new KitFolder(folder);
        Sources.write(Fixtures.reference(), kit.solution(LAB));
        Files.createDirectories(kit.diffs(LAB));
    }

    private KnownMutant mutant(String id) {
        return mutants.list().stream()
                .filter(mutant -> mutant.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void areFoundByTheGrader() {
        assertThat(ServiceLoader.load(MutantModule.class).findFirst()).containsInstanceOf(KitMutants.class);
    }

    @Test
    void listsTheSheetsFirstByLetter() {
        assertThat(mutants.list())
                .containsExactly(
                        new KnownMutant(
                                LAB,
                                "adds-nothing",
                                "two files at once",
                                "P2",
                                "sheet",
                                "probe_cycle",
                                "who counts anyway",
                                "the host does"),
                        new KnownMutant(
                                LAB,
                                "subtracts",
                                "the counter goes down",
                                "P1",
                                "sheet",
                                "probe_cycle",
                                "down is the new up",
                                "it is not"),
                        new KnownMutant(
                                LAB,
                                "adds-one-too-many",
                                "leave counts three",
                                "L1",
                                "kit",
                                "leave",
                                "one more does no harm, and might help",
                                "the count goes wrong"));
    }

    @Test
    void aMutantHasAllFilesOfTheReference() throws IOException {
        assertThat(mutants.sources(mutant("subtracts"), kit.solution(LAB)))
                .hasSameSizeAs(Fixtures.reference())
                .containsEntry("GossipProtocol.java", Fixtures.reference().get("GossipProtocol.java"))
                .hasEntrySatisfying("Counter.java", text -> assertThat(text).contains("value -= amount;"));
    }

    @Test
    void aDiffThatDoesNotFitIsNamed() throws IOException {
        Files.delete(kit.solution(LAB).resolve("Counter.java"));

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> mutants.sources(mutant("subtracts"), kit.solution(LAB)))
                .withMessage("subtracts.diff: the reference has no file Counter.java");
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> mutants.sources(mutant("subtracts"), Path.of("no/such/folder")))
                .withMessage("no folder " + Path.of("no/such/folder") + " with the reference's sources");
    }

    @Test
    void opensAMutantAndThenWritesItsDiff() throws IOException {
        assertThat(mutants.openOrWrite(kit, LAB, "counts-five").open()).isTrue();
        Path draft = kit.mutantDrafts().resolve("counts-five");
        Path file = draft.resolve("GossipProtocol.java");
        Files.writeString(file, Files.readString(file).replace("add(1)", "add(5)"));

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> mutants.openOrWrite(kit, LAB, "counts-five"))
                .withMessage(draft + ": the header's title is empty");
        Path header = draft.resolve("header.txt");
        Files.writeString(header, Files.readString(header).replaceAll(":\n", ": x\n"));
        assertThat(mutants.openOrWrite(kit, LAB, "counts-five").open()).isFalse();

        assertThat(kit.diffs(LAB).resolve("counts-five.diff")).content().contains("+        counter.add(5);");
    }

    @Test
    void aDiffThatIsNoneCannotBeOpened() throws IOException {
        Files.writeString(kit.diffs(LAB).resolve("empty.diff"), "");

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> mutants.openOrWrite(kit, LAB, "empty"))
                .withMessage("empty.diff: holds no diff: no line starts with ---");
    }

    @Test
    void refreshTellsWhatBecameOfEachDiff() throws IOException {
        Files.writeString(kit.diffs(LAB).resolve("subtracts.diff"), Fixtures.diff("subtracts"));
        Files.writeString(
                kit.diffs(LAB).resolve("adds-nothing.diff"),
                Fixtures.diff("adds-nothing").replace("counter.add(1)", "gone(1)"));

        MutantModule.Refreshed refreshed = mutants.refresh(kit, LAB);

        assertThat(refreshed.same()).containsExactly("subtracts");
        assertThat(refreshed.rewritten()).isEmpty();
        assertThat(refreshed.stuck())
                .containsOnlyKeys("adds-nothing")
                .containsEntry("adds-nothing", "hunk 1 of GossipProtocol.java fits nowhere");
    }

    @Test
    void aBrokenCatalogueIsOneLine() throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("broken/" + LAB)).resolve("empty.diff"), "");

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> MutantCatalogue.in(folder.resolve("broken")))
                .withMessage("empty.diff: holds no diff: no line starts with ---");
    }
}
