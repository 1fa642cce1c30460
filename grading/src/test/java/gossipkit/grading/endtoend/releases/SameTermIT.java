package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the term of {@code src/test/resources/term} with the zips of the last release and of this kit, and compares. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class SameTermIT {

    private static final String LAST_RELEASE = "8dbc476990bccffac17850e28d31c10d46a4c837";
    private static final Pattern COMMAND_IN_HELP = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

    private static PlayedTerm released;
    private static PlayedTerm current;
    private static List<Difference> differences;
    private static List<Correction> corrections;

    @BeforeAll
    static void play(@TempDir Path scratch) throws Exception {
        Stream.of("git", "mvn", "unzip", "python3").forEach(Programs::require);
        Programs.requireSandbox();
        corrections = Correction.readAll(PlayedTerm.SCRIPT.resolve("corrected.txt"));
        released = PlayedTerm.play(KitZip.build(Release.latest().name(), LAST_RELEASE, scratch), scratch);
        current = PlayedTerm.play(KitZip.current(), scratch);
        differences = released.differencesTo(current);
    }

    @Test
    void eachDifferenceIsIntended() {
        String unexplained = differences.stream()
                .filter(difference -> corrections.stream().noneMatch(correction -> correction.covers(difference)))
                .map(difference -> "\n" + difference)
                .collect(Collectors.joining());

        assertThat(unexplained)
                .as("differences that corrected.txt lacks; the outputs are in %s", KitZip.CACHE)
                .isEmpty();
    }

    @Test
    void eachCorrectionStillOccurs() {
        assertThat(corrections)
                .filteredOn(correction -> differences.stream().noneMatch(correction::covers))
                .isEmpty();
    }

    @Test
    void eachStepEndsAsTheScriptSays() {
        assertThat(current.steps().values())
                .filteredOn(step -> !step.read("exit").equals(step.read("expected")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"help, ''", "help-lab, 'lab '", "help-course, 'course '"})
    void theTermHasEachCommandOfTheLastRelease(String helpStep, String parent) {
        List<String> calls =
                current.commands().stream().filter(call -> !call.endsWith("-h")).toList();
        Stream<String> listed = COMMAND_IN_HELP
                .matcher(released.steps().get(helpStep).read("stdout"))
                .results()
                .map(match -> parent + match.group(1));

        assertThat(listed)
                .isNotEmpty()
                .allMatch(command -> calls.stream().anyMatch(call -> (call + " ").startsWith(command + " ")));
    }
}
