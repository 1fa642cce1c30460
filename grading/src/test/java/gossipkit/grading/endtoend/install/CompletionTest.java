package gossipkit.grading.endtoend.install;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real shells load the script, and are asked as the Tab key asks them. */
@DisabledOnOs(OS.WINDOWS)
class CompletionTest {

    private static final String BASH = """
            source ./completion
            COMP_LINE=$1; read -ra COMP_WORDS <<<"$1"; COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_kit 2>/dev/null
            echo "${COMPREPLY[@]}"
            """;
    /** Only a shell on a terminal completes. There the line is typed with a tab, and a stand-in prints its words. */
    private static final String ZSH = """
            zmodload zsh/zpty
            zpty shell zsh -f -i
            zpty -w shell 'kit() { print -r -- "${@[-1]}" >answer; exit }; source ./completion'
            zpty -w shell "$1"$'\\t'
            zpty -w shell exit
            zpty -r shell >/dev/null
            cat answer
            """;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeScript() throws IOException {
        Files.writeString(folder.resolve("completion"), KitRun.of("completion").ending(0));
    }

    @ParameterizedTest
    @CsvSource({"kit doc, doctor", "kit handout --upd, --update", "kit batch --lab rum, rumour"})
    void bashCompletesCommandsOptionsAndLabs(String typed, String completed) throws Exception {
        assertThat(complete("bash", BASH, typed)).isEqualTo(completed);
    }

    @ParameterizedTest
    @CsvSource({"kit doc, doctor", "kit handout --upd, --update", "kit batch --lab rum, rumour"})
    @Tag("ci")
    void zshDoesToo(String typed, String completed) throws Exception {
        assertThat(complete("zsh", ZSH, typed)).isEqualTo(completed);
    }

    private static String complete(String shell, String script, String typed) throws Exception {
        ProcessBuilder command = new ProcessBuilder(Programs.require(shell).toString(), "-c", script, shell, typed)
                .directory(folder.toFile());
        command.environment().keySet().retainAll(List.of("PATH"));
        command.environment().put("HOME", folder.toString());
        return Machine.outputOf(command, 0).strip();
    }
}
