package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.publish.Card;
import gossipkit.grading.instructor.publish.CardVerification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Command lines of earlier releases still work. */
@Tag("slow")
@Tag("long")
class OldCommandsTest {

    @TempDir
    private Path folder;

    static Stream<Arguments> printed() {
        return Release.all()
                .flatMap(release -> release.lines("printed.txt").stream()
                        .map(line -> Arguments.of(release, line.split(" > ")[0], line.split(" > ")[1])));
    }

    @ParameterizedTest
    @MethodSource("printed")
    @Tag("exhaustive")
    void theirJsonHasEveryFieldThatItHad(Release release, String command, String file) throws IOException {
        KitRun run = kit(command);

        run.ending(0);
        assertThat(Fields.ofJson(run.out())).containsAll(Fields.of(release.file(file)));
    }

    @ParameterizedTest
    @CsvSource({"push", "pull", "push-pull", "infect-and-die"})
    void aStrategyRunsWhatItsNoticeNames(String strategy) throws IOException {
        String size = " --nodes 12 --for 6s --json";
        KitRun old = kit("simulate --strategy " + strategy + size);

        assertThat(old.err()).hasLineCount(1).contains("use grading/kit simulate solution:rumour");
        assertThat(old.out())
                .isEqualTo(
                        kit(old.err().strip().split("grading/kit ")[1] + size).out());
        assertThat(json(old).at("/settings/strategy").asText()).isEqualTo(strategy);
    }

    @Test
    void aScenarioMayNameAStrategyAndTheCommandLineOverridesIt() throws IOException {
        Path file =
                Files.writeString(folder.resolve("old.yaml"), "strategy: pull\nnodes: 5\nfor: 3s\nmax-piggyback: 4");

        KitRun pull = KitRun.of("simulate", "--scenario", file, "--json");
        KitRun swim = KitRun.of("simulate", "solution", "--scenario", file, "--strategy", "swim", "--json");

        assertThat(json(pull).at("/settings/strategy").asText()).isEqualTo("pull");
        assertThat(pull.err()).hasLineCount(1).contains("only swim has them: max-piggyback");
        assertThat(json(swim).at("/settings/strategy").asText()).isEqualTo("swim");
        assertThat(kit("simulate --strategy shout").ending(2)).contains("--strategy: 'shout' is no strategy");
    }

    @Test
    void compareWithoutAValueComparesTheStrategies() {
        KitRun run = kit("simulate solution --compare --nodes 6 --seeds 1 --for 8s");

        assertThat(run.ending(0)).contains("infect-and-die ", "pull, 20 % loss", "swim ");
        assertThat(run.err()).hasLineCount(1).contains("--compare KEY=VALUE");
    }

    @Test
    void aScenarioIsFoundAtItsOldPath() {
        Path old = Checkout.path("exercise/scenarios/crash.yaml");

        assertThat(KitRun.of("simulate", "solution", "--scenario", old).ending(0))
                .contains("has moved: use --scenario " + Checkout.path("exercise/swim/scenarios/crash.yaml"));
    }

    @Test
    void theHelpDoesNotShowThem() {
        assertThat(kit("-h").ending(0)).doesNotContain("bench");
        assertThat(kit("simulate -h").ending(0)).doesNotContain("strategy");
    }

    @Test
    void aNumberIsAHiddenSeedButGetsAWarning() throws IOException {
        String grade = "grade mutant:no-indirect-probe --item indirect_probe --json ";
        KitRun hidden = kit(grade + "--hidden-seed 31415926");

        assertThat(hidden.ending(1)).doesNotContain("31415926");
        assertThat(hidden.err()).hasLineCount(1).contains("--hidden-seed NUMBER is weak");
        assertThat(json(hidden).get("seed").isNull()).isTrue();
        assertThat(json(hidden).findValues("message")).isNotEmpty();
    }

    /** Every token is parsed. Most differ between releases only in their generation, so each run is replayed once. */
    static Stream<Arguments> tokens() {
        Map<String, Arguments> byRun = new LinkedHashMap<>();
        Release.all().flatMap(release -> release.lines("tokens.txt").stream()).forEach(line -> {
            String token = line.split(" ")[0];
            String subject = line.split(" ")[1];
            byRun.putIfAbsent(Token.parse(token) + " " + subject, Arguments.of(subject, token));
        });
        return byRun.values().stream();
    }

    @ParameterizedTest
    @MethodSource("tokens")
    @Tag("exhaustive")
    void aTokenStillShowsTheMistake(String subject, String token) {
        String label = token.startsWith("guarantee.") ? "    found " : "expected";

        assertThat(KitRun.of("replay", token, subject).ending(1)).contains(label);
    }

    @ParameterizedTest
    @MethodSource(Release.EACH)
    void itsCardStillFitsThisKit(Release release) {
        List<Finding> findings = new ArrayList<>();
        CardVerification verification = new CardVerification(
                Checkout.KIT,
                Equipment.ofKit().mutants().get(),
                Equipment.ofKit().outcomes(Labs.flagship()));

        // The later findings grade every mutant, which takes minutes.
        assertThatThrownBy(() -> verification.run(
                        Card.read(release.file("printed/card.json")),
                        finding -> {
                            findings.add(finding);
                            throw new CancellationException();
                        },
                        Progress.NONE))
                .isInstanceOf(CancellationException.class);
        assertThat(findings).singleElement().matches(Finding::kept);
    }

    @Test
    void anOldTokenThatShowsNothingDoesNotSayPassed() {
        String old = "overwrite.null-is-refused-and-changes-nothing~1~AabFCzBbXQ";

        assertThat(kit("replay " + old + " solution:versions").ending(0))
                .contains("this old token shows no mistake", "grade solution:versions")
                .doesNotContain("PASSED");
        assertThat(kit("replay " + Token.parse(old) + " solution:versions").ending(0))
                .contains("PASSED");
    }

    @Test
    void theNameOfAWithdrawnCheckRunsItsSuccessor() {
        KitRun run = kit("replay probe_cycle.probing-goes-on-in-a-storm solution");

        assertThat(run.ending(0)).contains("PASSED");
        assertThat(run.err()).hasLineCount(1).contains("was withdrawn (it needed code of a later task): running");
    }

    private static KitRun kit(String command) {
        return KitRun.of((Object[]) command.split(" "));
    }

    private static JsonNode json(KitRun run) throws IOException {
        return new JsonMapper().readTree(run.out());
    }
}
