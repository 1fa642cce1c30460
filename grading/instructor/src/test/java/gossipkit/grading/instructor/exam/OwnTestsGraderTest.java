package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.owntests.OwnTestFailure;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.owntests.OwnTestsReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Right and wrong tests of learners, graded once by the path that all of them go: each test here looks at the report.
 */
@Tag("ci")
class OwnTestsGraderTest {

    private static final Path GUIDE = Checkout.path("exercise/swim/TESTS.md");
    private static final String[] KILLED_IN_GUIDE = {
        "no-incarnation-bump",
        "believes-its-own-death",
        "every-message-bumps",
        "refutation-ignores-the-claim",
        "refutes-suspicion-but-not-death",
        "self-is-an-object"
    };
    private static final String KILLED_BY_FIRST_TEST = "no-suspect-state";
    private static final String SURVIVOR = "gossip-repeats-the-suspicion";

    private static final String METHODS = """
            @Test void refutes() { assertThat(refuted()).isEqualTo(5); }
            @RepeatedTest(2) void refutesAgain() { assertThat(refuted()).isEqualTo(5); }
            @Test void wrong() { assertThat(refuted()).as("incarnation").isEqualTo(4); }
            @Test void throwing() { member().tick().get(0); }
            @Test void refusesNull() {
                Assertions.assertThrows(NullPointerException.class, () -> member().handleTimer(null));
            }
            @Test @Disabled("later") void skipped() {}
            @Test void aborted() { Assumptions.assumeTrue(refuted() == 5, "never"); Assumptions.abort("so what"); }
            @Test void probesTheOneThatTheReferenceProbes() {
                List<MemberUpdate> others = new ArrayList<>();
                for (int i = 2; i <= 40; i++) {
                    Address address = new Address("10.0.0." + i, 1);
                    others.add(new MemberUpdate(new MemberId("node" + i), MemberState.ALIVE, 0, address, Map.of()));
                }
                MembershipProtocol member = member();
                member.handleMessage(new Address("10.0.0.2", 1), new Sync(others));
                member.tick();
                assertThat(member.tick().toString()).contains("to=10.0.0.2:1,");
            }
            @org.junit.jupiter.api.Nested @org.junit.jupiter.params.ParameterizedClass(name = "expects {0}")
            @org.junit.jupiter.params.provider.ValueSource(longs = {4, 5})
            class Twice {
                @org.junit.jupiter.params.Parameter long expected;
                @Test void refutes() { assertThat(refuted()).isEqualTo(expected); }
            }
            """;

    private static String guide;
    private static OwnTestsReport report;

    @BeforeAll
    static void grade(@TempDir Path folder) throws IOException, Ungradable {
        guide = Files.readString(GUIDE);
        Files.writeString(folder.resolve("GossipProtocolTest.java"), Specimens.exampleIn(GUIDE));
        Files.writeString(
                folder.resolve("SilenceTest.java"), Specimens.exampleIn(Checkout.path("exercise/docs/TESTS.md")));
        Files.writeString(folder.resolve("ATest.java"), Specimens.aTest(METHODS));
        List<KnownMutant> mutants = new ArrayList<>(Specimens.mutants(KILLED_IN_GUIDE));
        mutants.addAll(Specimens.mutants(KILLED_BY_FIRST_TEST, SURVIVOR));
        try (IsolatedTests isolated = IsolatedTests.start()) {
            report = new OwnTestsGrader(Specimens.KIT, Swim.LAB, mutants)
                    .grade(OwnTests.find(folder.toString(), Optional.empty()), 1, isolated, Progress.NONE);
        }
    }

    private static OwnTestResult test(String name) {
        return report.tests().stream()
                .filter(test -> test.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static OwnTestFailure fault(String name) {
        return test(name).fault().orElseThrow();
    }

    @Test
    void theExampleInTheGuideIsRealAndKillsWhatTheGuideSays() {
        assertThat(test("GossipProtocolTest.aRumourOfOnesDeathIsRefuted").kills())
                .containsExactlyInAnyOrder(KILLED_IN_GUIDE);
        assertThat(report.tests())
                .filteredOn(test -> test.name().startsWith("GossipProtocolTest."))
                .hasSize(3)
                .allSatisfy(test -> assertThat(test.fault()).isEmpty())
                .allSatisfy(
                        test -> assertThat(guide).contains("  " + test.kills().size() + "  " + test.name() + "\n"));
        assertThat(guide).contains(KILLED_IN_GUIDE).contains("Only `aRumourOfOnesDeathIsRefuted` kills");
    }

    @Test
    void aTestOnALoneMemberIsGradedAndKills() {
        OwnTestResult first = test("SilenceTest.aSilentMemberBecomesSuspect");

        assertThat(first.fault()).isEmpty();
        assertThat(first.kills()).containsExactly(KILLED_BY_FIRST_TEST);
    }

    @Test
    void testsEarnThePointsOfTheMutantsThatTheyKill() {
        assertThat(report.verdict()).isEqualTo(Verdict.GRADED);
        assertThat(test("ATest.refutes").fault()).isEmpty();
        assertThat(test("ATest.refutes").kills())
                .contains("no-incarnation-bump")
                .doesNotContain(SURVIVOR);
        assertThat(test("ATest.refutesAgain").kills())
                .isEqualTo(test("ATest.refutes").kills());
        // Five killed mutants have one share, two have two, and the survivor has three: 9 of 12.
        assertThat(report.score().toString()).isEqualTo("75.0");
    }

    @Test
    void aWrongTestIsNamedAndScoresNothing() {
        assertThat(fault("ATest.wrong"))
                .isEqualTo(new OwnTestFailure(
                        "the reference", Outcome.FAILED, "[incarnation] expected: 4L but was: 5L", "ATest.java:35"));
        assertThat(fault("ATest.throwing").message()).startsWith("java.lang.IndexOutOfBoundsException");
        assertThat(fault("ATest.skipped"))
                .isEqualTo(new OwnTestFailure("the reference", Outcome.NOT_RUN, "later", "ATest.java:40"));
        assertThat(fault("ATest.aborted").outcome()).isEqualTo(Outcome.NOT_RUN);
        assertThat(fault("ATest.aborted").message()).isEqualTo("so what");
        assertThat(report.mutants())
                .allSatisfy(mutant -> assertThat(mutant.killedBy())
                        .doesNotContain("ATest.wrong", "ATest.throwing", "ATest.skipped", "ATest.aborted"));
    }

    @Test
    void eachInvocationOfAParameterisedClassIsARow() {
        OwnTestResult twice = test("ATest.Twice.refutes");

        assertThat(twice.kills()).isEqualTo(test("ATest.refutes").kills());
        assertThat(twice.wrongRows())
                .singleElement()
                .satisfies(row -> assertThat(row.message()).startsWith("row \"expects 4\": "));
    }

    @Test
    void aMemberRefusesNullAsTheClassItselfWould() {
        assertThat(test("ATest.refusesNull").fault()).isEmpty();
    }

    @Test
    void aTestThatDemandsAChoiceWhichIsFreeIsWrong() {
        // Which of many a member probes first is its own choice.
        assertThat(fault("ATest.probesTheOneThatTheReferenceProbes").outcome()).isEqualTo(Outcome.FAILED);
    }
}
