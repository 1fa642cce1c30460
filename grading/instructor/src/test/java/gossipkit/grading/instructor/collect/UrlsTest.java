package gossipkit.grading.instructor.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How URLs and the user's ssh command are read. Nothing here connects. */
class UrlsTest {

    @ParameterizedTest
    @CsvSource({
        "git@host:ds/a.git, git@host:ds/a.git",
        "git@[::1]:ds/a.git, git@[::1]:ds/a.git",
        "ssh://git:secret@host:22/ds/a.git/, ssh://git@host:22/ds/a.git/",
        "https://token@host/ds/a, https://host/ds/a",
        "https://me:p@ss@host/ds/a.git, https://host/ds/a.git"
    })
    void aUrlPrintsWithoutCredentialsAndItsPathIsTheSameByAnyProtocol(String text, String shown) {
        assertThat(RemoteUrl.of(text)).hasToString(shown);
        assertThat(RemoteUrl.of(text).path()).isEqualTo("ds/a");
    }

    @Test
    void aRelativeFolderBecomesAbsoluteAndSoCannotBeAnOption() {
        assertThat(RemoteUrl.of("--upload-pack=x").forGit())
                .isEqualTo(Path.of("--upload-pack=x").toAbsolutePath().toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "host:a.git",
                "host:{login}-{team}",
                "host:{user}/{login}",
                "{login}:a",
                "https://{login}.host/{login}",
                "https://me:secret/x@host/{login}",
                "https://host/{login}?token=secret",
                "a/{login}/../b"
            })
    void aPatternThatCouldLeadElsewhereIsRefusedWithoutBeingPrinted(String pattern) {
        assertThatThrownBy(() -> new UrlPattern(pattern))
                .isInstanceOf(UsageError.class)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "-x", "..", "a..b", "a/b", "a\\b", "a@b", "a:b", "a b", "a%2f", "ada.git", "ada.", "é", "a\n"
            })
    void aLoginCannotLeadElsewhere(String login) {
        assertThat(UrlPattern.accepts(login)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            OTHER           | x                     | ``       | 'ssh' -o BatchMode=yes
            GIT_SSH_COMMAND | ssh -i a              | ssh -i b | ssh -i a -o BatchMode=yes
            GIT_SSH         | plink                 | ssh -i b | ssh -i b -o BatchMode=yes
            GIT_SSH         | C:\\My Bin\\PLINK.exe | ``       | 'C:\\My Bin\\PLINK.exe' -batch
            GIT_SSH_COMMAND | my-script -x          | ``       | my-script -x
            """)
    void theUsersSshCommandIsKept(String variable, String value, String configured, String expected) {
        assertThat(GitEnvironment.withBatchSsh(Map.of(variable, value), configured))
                .containsEntry("GIT_SSH_COMMAND", expected);
    }

    @Test
    void aMissingGitIsNamed(@TempDir Path empty) {
        assertThatThrownBy(() -> UserGit.find(Map.of("PATH", empty.toString()), GitLimits.DEFAULT))
                .hasMessageContaining("no git found");
    }
}
