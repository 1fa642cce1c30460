package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections through a script that stands in for ssh, and runs the server's command on this machine. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS)
class SshTest {

    private static final String SERVE = "for last; do :; done; exec sh -c \"git ${last#git-}\"";

    @TempDir
    private Path home;

    private CollectDesk desk;
    private Origin ada;
    private Path log;

    @BeforeEach
    void open() throws IOException {
        desk = new CollectDesk(home);
        ada = desk.origin("ada");
        log = home.resolve("log");
        desk.from = "git@127.0.0.1:" + desk.from;
    }

    private void ssh(String lines) throws IOException {
        desk.configure("[core]\nsshCommand = " + desk.script("bin/ssh", "echo \"$@\" >> " + log + "\n" + lines)
                + " -i my-key\n");
    }

    @Test
    void anUnchangedRepositoryCostsOneConnectionWithTheUsersOwnCommand() throws Exception {
        ssh(SERVE);
        ada.push("one");
        desk.collect("ada");
        Files.delete(log);

        assertThat(desk.collect("ada").unchanged()).isOne();

        assertThat(Files.readAllLines(log)).singleElement().asString().startsWith("-i my-key -o BatchMode=yes");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPushDuringTheFetchLeavesNoCommitOfTheLookMissing(boolean deletesOldCommit) throws Exception {
        String listed = ada.push("one");
        String pushed = ada.commit("two", Optional.empty(), "rewritten");
        ssh("if [ $(wc -l < %s) -eq 2 ]; then echo %s > %s/refs/heads/main; %s; fi\n%s"
                .formatted(log, pushed, ada.folder(), deletesOldCommit ? "rm " + ada.fileOf(listed) : ":", SERVE));

        assertThat(desk.collect("ada").failures()).isEmpty();

        assertThat(desk.lastLook("ada").head()).contains(deletesOldCommit ? pushed : listed);
        desk.git("ada", "fsck", "--full");
    }

    @Test
    void anUnknownHostKeyIsNamedAsTheCause() throws Exception {
        ssh("echo 'Host key verification failed.' >&2; exit 255");

        assertThat(desk.collect("ada").failures()).singleElement().asString().contains("connect once with ssh");
    }

    @Test
    @Tag("weekly")
    void aServerThatTricklesForEverIsCutOffAndItsProcessesEnd() throws Exception {
        Path pid = home.resolve("pid");
        ssh("echo $$ > " + pid + "; while :; do echo more >&2; sleep 0.1; done");
        desk.limits = new GitLimits(Duration.ofSeconds(3), Duration.ofSeconds(5), 1_000);

        assertThat(desk.collect("ada").failures()).singleElement().asString().contains("had not ended");

        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                        .flatMap(process -> process.info().command()))
                .isEmpty();
    }

    @Test
    @Tag("weekly")
    void aSlowDownloadIsNotTakenForSilence() throws Exception {
        ssh(SERVE);
        ada.push("seed");
        desk.collect("ada");
        byte[] noise = new byte[600_000];
        new Random(1).nextBytes(noise);
        ada.push(Base64.getEncoder().encodeToString(noise));
        // Passes on at most 16 kB in each tenth of a second, until the server's output ends.
        ssh(SERVE + " | while dd bs=16384 count=1 2>&1 >&3 | grep -qv '^0+0 records\\|bytes'; do sleep 0.1; done 3>&1");
        desk.limits = new GitLimits(Duration.ofSeconds(3), Duration.ofMinutes(5), 1_000);

        assertThat(desk.collect("ada").failures()).isEmpty();
    }
}
