package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** Plays the term of {@code src/test/resources/term} with the zips of the releases and of this kit, and compares. */
@Tag("exhaustive")
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class SameTermIT {

    private static final Pattern COMMAND_IN_HELP = Pattern.compile("(?m)^  ([a-z][a-z-]*)  ");

    private static List<PlayedTerm> releases;
    private static PlayedTerm current;
    private static List<Difference> differences;
    private static List<Correction> corrections;

    @BeforeAll
    static void play(@TempDir Path scratch) throws Exception {
        Stream.of("git", "mvn", "unzip", "python3").forEach(Programs::require);
        Programs.requireSandbox();
        corrections = Correction.readAll(PlayedTerm.SCRIPT.resolve("corrected.txt"));
        List<KitZip> zips = List.of(
                KitZip.build("1.3.0", "bafde6e2532942d3b9fa1734fa49cf0b5ed612c8", scratch),
                KitZip.build("1.4.0", "08d8ccb39090746b02f71ea328d10f5407e812a0", scratch),
                KitZip.build("1.5.0", "e15f5a8c679c1ca6e70244f62929b8924c6f7f93", scratch),
                KitZip.build("1.6.0", "9440a7f141406f5eacf81eeb14460d6e08349f6f", scratch),
                KitZip.build("1.7.0", "d5898ba13193fa075f63368c028512da5ecddb63", scratch),
                KitZip.build("1.8.0", "deb38a623b50266c974090ff335ef6d73ebcc057", scratch));
        Path oldest = zips.get(0).unpack(scratch);

        releases = new ArrayList<>();
        for (KitZip zip : zips) {
            releases.add(PlayedTerm.play(zip, oldest, scratch));
        }
        current = PlayedTerm.play(KitZip.current(), oldest, scratch);
        differences = new ArrayList<>();
        for (PlayedTerm release : releases) {
            differences.addAll(release.differencesTo(current));
        }
    }

    @Test
    void eachDifferenceIsACorrectedWrongResult() {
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
    void theTermHasEachCommandThatAReleaseLists(String helpStep, String parent) {
        for (PlayedTerm release : releases) {
            List<String> calls = release.commands().stream()
                    .filter(call -> !call.endsWith("-h"))
                    .toList();
            Stream<String> listed = COMMAND_IN_HELP
                    .matcher(release.steps().get(helpStep).read("stdout"))
                    .results()
                    .map(match -> parent + match.group(1));

            assertThat(listed)
                    .isNotEmpty()
                    .allMatch(command -> calls.stream().anyMatch(call -> (call + " ").startsWith(command + " ")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            import-two-packages        | exit code: 0 -> 4
            gradescope-manual-question | box/results/results.json /score: 100 -> 120
            push-comment-in-other-lab  | exit code: 0 -> 1
            push-code-in-other-lab     | exit code: 0 -> 3
            push-wrong-to-top-folder   | exit code: 1 -> 0
            batch-misspelt-name        | exit code: 2 -> 0
            old-import-throws          | stdout /score: 100 -> 0
            old-import-list            | stdout /score: 100 -> 50
            old-import-report          | report/shelf/mutation-report.json mutants: 3 -> 0
            """)
    void theTermFindsWhatRelease140Broke(String step, String what) throws IOException {
        assertThat(releases.get(0).differencesTo(releases.get(1)))
                .filteredOn(difference -> difference.step().equals(step))
                .extracting(Difference::what)
                .contains(what);
    }
}
