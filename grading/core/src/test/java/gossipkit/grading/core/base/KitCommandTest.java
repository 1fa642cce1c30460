package gossipkit.grading.core.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KitCommandTest {

    private final KitCommand windows = KitCommand.started(KitCommand.SCRIPT, Shell.WINDOWS);

    @Test
    void filesQuoteForBash() {
        assertThat(KitCommand.IN_FILES.line("grade", "Ann's lab", "--seed", 3))
                .isEqualTo("grading/kit grade 'Ann'\\''s lab' --seed 3");
    }

    @Test
    void windowsGetsBackslashesAndDoubleQuotes() {
        assertThat(windows.line("grade", "C:\\labs\\one", "Ann's lab", "@home"))
                .isEqualTo("grading\\kit grade C:\\labs\\one \"Ann's lab\" \"@home\"");
    }

    @Test
    void aBackslashAtTheEndDoesNotEscapeTheQuote() {
        assertThat(windows.line("my lab\\")).isEqualTo("grading\\kit \"my lab\\\\\"");
    }

    @Test
    void aLauncherInAFolderWithASpaceDoesNotBeginWithAQuote() {
        assertThat(KitCommand.started("C:\\Program Files\\kit", Shell.WINDOWS).line("doctor"))
                .isEqualTo("C:\\\"Program Files\\kit\" doctor");
    }

    @Test
    void aLongCommandIsContinuedOnlyWhereTheShellCanDoThat() {
        assertThat(Shell.POSIX.lines("kit doctor", 6)).containsExactly("kit d\\", "octor");
        assertThat(Shell.WINDOWS.lines("kit doctor", 6)).isEmpty();
        assertThat(Shell.WINDOWS.lines("kit doctor", 10)).containsExactly("kit doctor");
    }
}
