package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code kit grade --lab}. */
@Tag("ci")
class GradeLabTest {

    private static final String TRUSTED = "--isolation=none";

    @Test
    void aloneItMeansTheLearnersCode() {
        assertThat(KitRun.of("grade", "--lab", "versions", "--task", "1").ending(1))
                .contains("  versions, ");
    }

    @Test
    void itChoosesTheReference() {
        assertThat(KitRun.of("grade", "solution", "--lab", "versions", "--task", "1")
                        .ending(0))
                .contains("solution:versions");
    }

    @Test
    void itChoosesAmongTheLabsAtAPathAndTheReplayFollows() throws IOException {
        Path starters = Checkout.path("exercise/src/main/java/gossipkit/exercise");

        KitRun grade = KitRun.of("grade", starters, "--lab", "rumour", "--task", "hear", "--json", TRUSTED);

        grade.ending(1);
        String token = new ObjectMapper()
                .readTree(grade.out()).findValues("replay").stream()
                        .filter(JsonNode::isString)
                        .findFirst()
                        .orElseThrow()
                        .asString();
        assertThat(KitRun.of("replay", token, starters, TRUSTED).ending(1)).contains("hear.");
    }

    @Test
    void aSubjectOfAnotherLabIsRefused() {
        Path starter = Checkout.KIT.exercise(Labs.of("swim"));
        for (String subject : List.of("swim", "solution:swim", "mutant:no-indirect-probe", starter.toString())) {
            assertThat(KitRun.of("grade", subject, "--lab", "rumour", TRUSTED).ending(2))
                    .contains("has code of the lab swim, but none of the lab rumour: leave out --lab");
        }
    }

    @Test
    void anEmptyFolderIsReportedForThatLab(@TempDir Path empty) {
        assertThat(KitRun.of("grade", empty, "--lab", "rumour", "--json", TRUSTED)
                        .ending(3))
                .contains("\"rumour\"");
    }
}
