package gossipkit.grading.endtoend.pages;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.mutation.fixtures.Browser;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit replay --html} from a token in a report to a page that plays. */
@Tag("ci")
class ReplayPageTest {

    private static final String MUTANT = "mutant:unbounded-piggyback";
    private static final String SHORT_CHECK = "merge.replicas-agree-on-a-conflict-and-on-its-end";

    @TempDir
    static Path folder;

    private static String token;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void gradeAMutant() {
        StringWriter json = new StringWriter();
        Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(json))
                .execute("grade", MUTANT, "--task", "fanout_limit", "--json");
        token = json.toString().replaceAll("(?s).*?\"replay\": \"([^\"]*messages-do-not-grow[^\"]*)\".*", "$1");
    }

    @Test
    @Tag("weekly")
    void theRunOfOneMemberIsListedAndOpensAtTheFailingStep() throws Exception {
        Path page = folder.resolve("new/run.html");

        assertThat(kit("replay", token, MUTANT, "--html", page.toString())).isOne();

        assertThat(out.toString()).contains("rule G1").endsWith("written: " + page + "\n");
        try (Browser browser = Browser.start()) {
            browser.open(page);
            assertThat(browser.find("h1").getText()).isEqualTo(MUTANT + ": " + token.replaceAll("~.*", ""));
            assertThat(browser.find(".verdict").getText()).contains("rule G1", "expected", "found");
            assertThat(browser.run("""
                    const log = document.querySelector(".log"), row = log.querySelector(".failing");
                    return row.getBoundingClientRect().bottom <= log.getBoundingClientRect().bottom;
                    """)).isEqualTo(true);
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    @Test
    void theRunOfAClusterIsPlayedAndOpensAtItsFailure() throws Exception {
        Path page = folder.resolve("group.html");

        assertThat(kit("replay", "spread.any-group", "mutant:known-names-all-that-is-held", "--html", page.toString()))
                .isOne();

        try (Browser browser = Browser.start()) {
            browser.open(page);
            assertThat(browser.find(".verdict").getText()).contains("rule ", "expected");
            assertThat(browser.run("return film.time === film.run.end && film.time > 0"))
                    .isEqualTo(true);
            assertThat(browser.find(".about").getText()).doesNotContain("has news after one second");
            assertThat(browser.find(".counts").getText()).containsPattern("has heard (some|all)\\s+[1-9]");
            assertThat(browser.consoleErrors()).isEmpty();
        }
    }

    @Test
    @Tag("weekly")
    void aRunThatFailsNoLongerIsPlayedToo() {
        Path page = folder.resolve("right.html");

        assertThat(kit("replay", token, "solution", "--html", page.toString())).isZero();
        assertThat(out.toString()).contains("PASSED", "node1 ").endsWith("written: " + page + "\n");
        assertThat(Files.exists(page)).isTrue();
    }

    @Test
    void theRunOfACheckIsDrawnByItsNameAlone() {

        assertThat(kit("replay", SHORT_CHECK, "solution:versions")).isZero();
        assertThat(out.toString()).contains(SHORT_CHECK + "  PASSED", "|--merge--->o");

        Path page = folder.resolve("calls.html");
        assertThat(kit("replay", SHORT_CHECK, "mutant:merge-keeps-everything", "--html", page.toString()))
                .isOne();
        assertThat(page).content().containsSubsequence("rule V1", "receives merge from ", "the check fails here");
        assertThat(out.toString()).contains("rule V1");
    }

    @Test
    void aCheckOfAnotherLabIsAskedForWithItsLab() {
        assertThat(kit("replay", "merge.replicas-agree", "solution")).isEqualTo(2);
        assertThat(err.toString()).isEqualTo("""
                kit: the lab swim has no check merge.replicas-agree; for the lab versions, run: \
                grading/kit replay merge.replicas-agree versions
                """);
    }

    @Test
    void aPathThatIsNoFileIsOneLine() {
        assertThat(kit("replay", SHORT_CHECK, "mutant:merge-keeps-everything", "--html", folder.toString()))
                .isEqualTo(2);
        assertThat(err.toString()).isEqualTo("kit: this names no file: " + folder + "\n");
    }

    private int kit(String... arguments) {
        return Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }
}
