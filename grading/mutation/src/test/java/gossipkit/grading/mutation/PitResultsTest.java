package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.PitFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PitResultsTest {

    private static final String MUTATION = """
            <mutations partial="true">
            <mutation detected='%s' status='%s'><sourceFile>Pinger.java</sourceFile>
            <mutatedClass>gossipkit.solution.swim.Pinger</mutatedClass><mutatedMethod>one</mutatedMethod>
            <lineNumber>%d</lineNumber><mutator>org.pitest.mutators.MathMutator</mutator>
            <killingTests>%s</killingTests><description>Replaced it</description></mutation>
            </mutations>
            """;
    private static final String TEST =
            "gossipkit.solution.checks.PingAckTest.[engine:jqwik]/[class:gossipkit.solution.checks.PingAckTest]/[property:";

    @TempDir
    private Path folder;

    @Test
    void pitsTestsAreTheKitsChecks() throws IOException {
        PitMutation mutation = read(file(
                        "true",
                        "KILLED",
                        3,
                        TEST + "pingIsAnsweredWithAnAck(int, int)]|" + TEST + "aForgottenTargetBreaksNothing()]|" + TEST
                                + "unknown]"))
                .get(0);

        assertThat(mutation.killedBy())
                .containsExactly("ping_ack.a-forgotten-target-breaks-nothing", "ping_ack.ping-is-answered-with-an-ack");
        assertThat(mutation.key()).isEqualTo("Pinger.one | MathMutator | return 1;");
        assertThat(mutation.survived()).isFalse();
    }

    @Test
    void aSurvivorHasTheReasonThatTheListGives() throws IOException {
        EquivalentMutations list = SmallReport.exclusions(
                "# A comment",
                "Other.two | MathMutator | x",
                "Pinger.one | MathMutator | return 1;",
                "Pinger.one | MathMutator | return 1;",
                "    It is 1",
                "    anyway.",
                "",
                "Third.three | MathMutator | y",
                "    Another reason.");
        PitResults results = PitResults.of(read(file("false", "SURVIVED", 3, "")), list);

        assertThat(results.survivors()).singleElement().satisfies(survivor -> {
            assertThat(survivor.exclusion().map(Exclusion::reason)).contains("It is 1 anyway.");
            assertThat(survivor.isOpen()).isFalse();
        });
        assertThat(results.scoreWithoutExcluded()).isEqualTo(new Score(0, 0));
    }

    @Test
    void anExcludedSurvivorCountsNeitherWay() {
        PitMutation excluded = SmallReport.mutation("MathMutator", "SURVIVED");
        PitMutation open = SmallReport.mutation("ReturnMutator", "NO_COVERAGE");
        EquivalentMutations list = SmallReport.exclusions(excluded.key(), "    Reason.");

        PitResults results = PitResults.of(List.of(excluded, open, SmallReport.mutation("Other", "TIMED_OUT")), list);

        assertThat(results.survivors()).extracting(PitMutation::key).containsExactly(excluded.key(), open.key());
        assertThat(results.scoreWithoutExcluded()).isEqualTo(new Score(1, 2));
    }

    @Test
    void aReasonWithAPlaceCoversNoOtherMutationOfItsLine() {
        List<PitMutation> two = Collections.nCopies(2, SmallReport.mutation("MathMutator", "SURVIVED"));
        String second = "Pinger.one | MathMutator #2 | return 1;";

        assertThat(PitResults.of(two, SmallReport.exclusions(second, "    Reason."))
                        .survivors())
                .filteredOn(PitMutation::isOpen)
                .extracting(PitMutation::entry)
                .containsExactly("Pinger.one | MathMutator #1 | return 1;");
        assertThat(PitResults.of(two, SmallReport.exclusions(two.get(0).key(), "    Reason."))
                        .survivors())
                .hasSize(2)
                .noneMatch(PitMutation::isOpen);
    }

    @Test
    void anUnchangedMutantOfAFileIsInNoScoreAndMovesNoExclusion() {
        PitMutation survivor = SmallReport.mutation("MathMutator", "SURVIVED");
        List<PitMutation> unchanged = new PitResults(List.of(survivor.asUnchanged(), survivor)).unchanged();

        PitOutcome outcome = SmallReport.ofReference(
                new PitResults(List.of(survivor, survivor)).withUnchanged(unchanged),
                SmallReport.exclusions(
                        "Pinger.one | MathMutator #1 | return 1;",
                        "Pinger.one | MathMutator #2 | return 1;",
                        "    Reason."));

        assertThat(outcome.mutations()).singleElement().matches(PitMutation::leavesDenominator);
        assertThat(outcome.problems()).isEmpty();
    }

    @Test
    void anExclusionOfAWholeMethodOrClassCountsItsSurvivorsAndNeedsAReason() {
        List<PitMutation> all = Stream.of("Till.add", "Till.lambda$add$0", "Till.addAll", "Till.<init>", "Tiller.add")
                .map(method -> new PitMutation(
                        "Till.java",
                        3,
                        "n++;",
                        method,
                        "MathMutator",
                        0,
                        "",
                        "SURVIVED",
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        MutantFailures.NONE))
                .toList();

        assertThat(PitResults.of(all, SmallReport.exclusions("Till.add | * | *", "    A demo."))
                        .breakdown())
                .endsWith("3 open; the exclusion of all of Till.add covers 2");
        assertThat(PitResults.of(all, SmallReport.exclusions("Till.* | * | *", "    A demo."))
                        .breakdown())
                .endsWith("1 open; the exclusion of all of Till covers 4");
        assertThat(PitResults.of(all, SmallReport.exclusions("Till.* | * | *")).breakdown())
                .endsWith("5 open");
    }

    @Test
    void aReportAboutOtherSourcesHasNoResults() throws IOException {
        assertThat(results(file("true", "KILLED", 99, ""))).isEmpty();
        assertThatThrownBy(() -> read(folder.resolve("nowhere.xml")))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("make it with mvn -Pmutation verify");
    }

    private static List<PitMutation> read(Path file) {
        return results(file).orElseThrow().mutations();
    }

    private static Optional<PitResults> results(Path file) {
        return PitXml.results(
                PitFile.read(file, PitLookup.COMMAND),
                SmallReport.sources(SmallReport.SOURCE),
                CheckCatalogue.of(Swim.LAB));
    }

    private Path file(String detected, String status, int line, String tests) throws IOException {
        return Files.writeString(
                folder.resolve("mutations.xml"), String.format(MUTATION, detected, status, line, tests));
    }
}
