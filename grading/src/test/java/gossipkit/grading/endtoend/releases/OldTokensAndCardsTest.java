package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.card.Card;
import gossipkit.grading.instructor.card.CardVerification;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The tokens and cards of earlier releases still work. */
@Tag("ci")
class OldTokensAndCardsTest {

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
}
