package gossipkit.grading.instructor.clones;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.function.IOConsumer;
import org.eclipse.jgit.internal.storage.reftable.ReftableWriter;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectIdRef;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.SymbolicRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables are stored, or written by JGit, since git before 2.45 cannot write them. */
class ReftablesTest {

    private static final String MAIN = "refs/heads/main";
    private static final PersonIdent ANN = new PersonIdent("Ann", "ann@uni.example", Instant.EPOCH, ZoneOffset.UTC);
    private static final Map<String, String> BRANCHES_OF_GIT = Map.of(
            "0070961f6f76569d0a35dfcaec757576712235a9", "on the branch main",
            "0366e2ba56ce3e8e9feed971ded7289452024b93", "on the branch work");

    @TempDir
    private Path git;

    @Test
    void laterTablesMoveAndDeleteBranches() throws IOException {
        addTable(1, table -> {
            table.writeRef(new SymbolicRef("HEAD", ref(MAIN, 1)));
            table.writeRef(ref(MAIN, 1));
            table.writeRef(ref("refs/heads/old", 2));
            table.writeRef(ref("refs/remotes/origin/work", 3));
            table.writeLog("refs/heads/old", 1, ANN, id(2), id(2), "");
        });
        addTable(2, table -> {
            table.writeRef(ref(MAIN, 4));
            table.writeRef(new ObjectIdRef.Unpeeled(Ref.Storage.NEW, "refs/heads/old", null));
            table.writeLog(MAIN, 2, ANN, id(1), id(4), "");
            table.deleteLog("refs/heads/old", 1);
        });
        GitRefs refs = new GitRefs(git);

        assertThat(refs.head()).contains(id(4).name());
        assertThat(refs.isDetached()).isFalse();
        assertThat(refs.places())
                .isEqualTo(Map.of(id(4).name(), "on the branch main", id(3).name(), "on the branch origin/work"));
    }

    @Test
    void tablesThatGitWroteAreReadInEveryTimeZone() throws IOException {
        addTablesOfGit();

        assertThat(new GitRefs(git).places()).isEqualTo(BRANCHES_OF_GIT);
    }

    @Test
    void aDamagedLogCostsNoBranch() throws IOException {
        for (Path table : addTablesOfGit()) {
            byte[] sound = Files.readAllBytes(table);
            int logs = (int) Math.max(24, ByteBuffer.wrap(sound).getLong(sound.length - 20));
            for (int at = logs + 1; at < sound.length - 68; at += 7) {
                byte[] damaged = sound.clone();
                damaged[at]++;
                Files.write(table, damaged);

                assertThat(new GitRefs(git).places()).containsAllEntriesOf(BRANCHES_OF_GIT);
            }
            Files.write(table, sound);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"../1.ref", "/1.ref", "..\\1.ref", "C:1.ref"})
    void theListNamesOnlyFilesBesideIt(String name) throws IOException {
        list(name);

        assertThatThrownBy(() -> new GitRefs(git)).hasMessageContaining("wrong name");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkIsNotFollowed() throws IOException {
        Files.createSymbolicLink(list("1.ref"), git.resolve("other.ref"));

        assertThatThrownBy(() -> new GitHistory(git, List.of())).hasMessageContaining("has a link");
    }

    @Test
    void aLargeTableIsRefused() throws IOException {
        Files.write(list("1.ref"), new byte[5_000_001]);

        assertThatThrownBy(() -> new GitRefs(git)).hasMessageContaining("too many branches");
    }

    @Test
    void longLogsAreNotUnpacked() throws IOException {
        addTable(1, table -> {
            table.writeRef(ref("HEAD", 1));
            for (int index = 7_000; index > 0; index--) {
                table.writeLog(MAIN, index, ANN, id(1), id(1), "x".repeat(7_500));
            }
        });
        GitRefs refs = new GitRefs(git);

        assertThat(refs.head()).contains(id(1).name());
        assertThat(refs.places()).isEmpty();
    }

    /**
     * Git 2.56.0 wrote these, with blocks of 512 bytes. The first has three commits in each of the zones +1100, +1345,
     * -1100, +0530, -0800 and +0000. The second deletes a branch and amends main. The third only expires a log.
     */
    private List<Path> addTablesOfGit() throws IOException {
        List<Path> tables = List.of(list("1.ref"), list("2.ref"), list("3.ref"));
        for (Path table : tables) {
            try (InputStream stored = getClass().getResourceAsStream("reftable/" + table.getFileName())) {
                Files.copy(stored, table);
            }
        }
        return tables;
    }

    private void addTable(int index, IOConsumer<ReftableWriter> content) throws IOException {
        try (OutputStream out = Files.newOutputStream(list(index + ".ref"))) {
            ReftableWriter table = new ReftableWriter(out)
                    .setMinUpdateIndex(index)
                    .setMaxUpdateIndex(index)
                    .begin();
            content.accept(table);
            table.finish();
        }
    }

    private Path list(String name) throws IOException {
        Path tables = Files.createDirectories(git.resolve("reftable"));
        Files.writeString(
                tables.resolve("tables.list"), name + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return tables.resolve(name);
    }

    private static Ref ref(String name, int commit) {
        return new ObjectIdRef.PeeledNonTag(Ref.Storage.PACKED, name, id(commit));
    }

    private static ObjectId id(int number) {
        return ObjectId.fromString("%040x".formatted(number));
    }
}
