package gossipkit.grading.report.owntests;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.owntests.OwnTestFailure;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.report.Schemas;
import gossipkit.grading.report.owntests.OwnTestsReport.MutantScore;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms of the report, with the same numbers in each. */
class OwnTestsReportTest {

    private static final KnownMutant MUTE =
            new KnownMutant(Swim.LAB, "mute", "says nothing", "P3", "kit", "ping_ack", "", "");
    private static final KnownMutant DEAF =
            new KnownMutant(Swim.LAB, "deaf", "hears nothing", "M1", "kit", "ping_ack", "", "");

    private static final List<UngradedCode> LEFT_OUT = List.of(
            new UngradedCode(Optional.of("ATest.old"), "ATest.java", 3, Verdict.NOT_COMPILED, "this is <JUnit 4>"));

    private static final OwnTestsReport REPORT = report(
            Verdict.GRADED,
            Optional.empty(),
            List.of(
                    new OwnTestResult(
                            "ATest.answers",
                            Optional.empty(),
                            List.of("mute"),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of()),
                    OwnTestResult.wrong(
                            "ATest.wrong",
                            new OwnTestFailure(
                                    "the variant generous", Outcome.FAILED, "expected 1 but was 2", "ATest.java:9"))),
            List.of(
                    new MutantScore(
                            MUTE, OptionalInt.of(6), new Points(250), List.of("ATest.answers"), List.of(), List.of()),
                    new MutantScore(DEAF, OptionalInt.of(1), new Points(750), List.of(), List.of(), List.of())));

    private static OwnTestsReport report(
            Verdict verdict, Optional<String> reason, List<OwnTestResult> tests, List<MutantScore> mutants) {
        return new OwnTestsReport(
                "1.0.0",
                Swim.LAB,
                "own",
                1,
                Isolation.NONE,
                verdict,
                reason,
                new TestResults(tests, LEFT_OUT, List.of()),
                mutants);
    }

    @Test
    void theTextHasALineForEachTestAndEachMutant() {
        assertThat(OwnTestsText.of(REPORT, Paint.PLAIN))
                .startsWith("Gossip Kit 1.0.0  tests in own, lab swim, seed 1\n")
                .contains("      1  ATest.answers\n")
                .contains("      -  ATest.wrong: scores nothing\n"
                        + "         FAILED on the variant generous, at ATest.java:9: expected 1 but was 2\n")
                .contains("    25.0       6  mute: ATest.answers\n")
                .contains("    75.0       1  deaf: survives\n")
                .endsWith(
                        "  score 25.0 of 100.0: 1 of 2 mutants killed by 2 tests, 1 of them wrong; 1 more not graded\n");
    }

    @Test
    void theJsonHasTheSame() {
        Schemas.assertValid("tests", OwnTestsJson.of(REPORT));
        assertThat(OwnTestsJson.of(REPORT).replaceAll("\\s+", " "))
                .contains("\"verdict\": \"GRADED\", \"score\": 25.0, \"maxScore\": 100.0, \"tests\": [")
                .contains("{ \"name\": \"ATest.answers\", \"kills\": [ \"mute\" ] }")
                .contains("\"fault\": { \"on\": \"the variant generous\", \"outcome\": \"FAILED\","
                        + " \"message\": \"expected 1 but was 2\", \"place\": \"ATest.java:9\" }, \"kills\": []")
                .contains("\"checks\": 6, \"points\": 25.0, \"killedBy\": [ \"ATest.answers\" ]")
                .contains("\"killed\": 1, \"total\": 2");
    }

    @Test
    void eachFormTellsTheRulesAndWhatIsLeftOut(@TempDir Path folder) {
        new OwnTestsFiles(REPORT, List.of()).contents().forEach(new OutputFolder(folder)::write);

        assertThat(folder.resolve("tests.txt"))
                .content()
                .contains("1 of 1    P3 ", "0 of 1    M1 ", "The tests that count do not touch M1.")
                .contains("    ATest.java:3, test ATest.old\n      this is <JUnit 4>\n");
        assertThat(folder.resolve("tests.html"))
                .content()
                .contains("1 of 1 killed", "0 of 1 killed", "this is &lt;JUnit 4&gt;", "25.0 of 100 points");
        assertThat(OwnTestsJson.of(REPORT).replaceAll("\\s+", " "))
                .contains("{ \"id\": \"M1\", \"killed\": 0, \"total\": 1, \"touched\": false }")
                .contains("{ \"test\": \"ATest.old\", \"file\": \"ATest.java\", \"line\": 3,");
    }

    @Test
    void aMutantWithoutARuleIsNumberedTooAndKeepsItsPoints() {
        KnownMutant generated = new KnownMutant(Swim.LAB, "mute", "says nothing", "", "pit", "ping_ack", "", "");
        MutantScore killed = new MutantScore(
                generated, OptionalInt.empty(), Points.of(100), List.of("ATest.answers"), List.of(), List.of());

        OwnTestsReport hidden = report(Verdict.GRADED, Optional.empty(), REPORT.tests(), List.of(killed))
                .withoutMutantNames();

        assertThat(hidden.score()).isEqualTo(Points.of(100));
        assertThat(hidden.tests().get(0).kills()).containsExactly("mutant-1");
    }

    @Test
    void withoutNamesNoFileTellsAMutantButAllTellTheSameScore(@TempDir Path folder) {
        new OwnTestsFiles(REPORT.withoutMutantNames(), List.of()).contents().forEach(new OutputFolder(folder)::write);

        assertThat(folder.toFile().listFiles())
                .hasSize(4)
                .allSatisfy(file -> assertThat(file)
                        .content()
                        .contains("P3-1", "M1-1", "25.0")
                        .doesNotContainPattern("\\b(mute|deaf)\\b")
                        .doesNotContain("says nothing"));
    }

    @Test
    void theMarkdownHasTheScoreInItsTitleAndFencesTheRest() {
        assertThat(OwnTestsText.markdown(REPORT, "", ""))
                .startsWith(
                        "# Own tests: score 25.0 of 100.0: 1 of 2 mutants killed by 2 tests, 1 of them wrong; 1 more not graded\n")
                .contains("```text\nGossip Kit")
                .endsWith("\n```\n");
    }

    @Test
    void whatCannotBeGradedHasAScoreOfZeroAndAReason() {
        OwnTestsReport report = report(Verdict.NOT_COMPILED, Optional.of("ATest.java:1: what?"), List.of(), List.of());
        assertThat(report.score()).isEqualTo(Points.ZERO);
        assertThat(OwnTestsText.of(report, Paint.PLAIN))
                .isEqualTo("not graded: no test can run:\n  ATest.java:1: what?\n");
        Schemas.assertValid("tests", OwnTestsJson.of(report));
        assertThat(OwnTestsJson.of(report)).contains("\"verdict\": \"NOT_COMPILED\"", "ATest.java:1: what?");
    }

    @Test
    void whatATestSaysCannotCommandATerminalOrABuildServerOrEndTheFence() {
        OwnTestFailure fault =
                new OwnTestFailure("the reference", Outcome.FAILED, "\u001b[2J```\n::error::x\n##[error]y", "A.java");

        assertThat(fault.message()).isEqualTo("?[2J``` ::error::x #?[error]y");
        OwnTestsReport report =
                report(Verdict.GRADED, Optional.empty(), List.of(OwnTestResult.wrong("a", fault)), List.of());
        assertThat(OwnTestsText.markdown(report, "", ""))
                .containsOnlyOnce("```text\n")
                .doesNotContain("[2J```");
    }

    @Test
    void aRuleIsCalledUntouchedIfAllTestsRanOnTheMutants() {
        TestResults correct = new TestResults(REPORT.tests().subList(0, 1), List.of(), List.of());
        OwnTestsReport report = new OwnTestsReport(
                "1.0.0",
                Swim.LAB,
                "own",
                1,
                Isolation.NONE,
                Verdict.GRADED,
                Optional.empty(),
                correct,
                REPORT.mutants());

        assertThat(OwnTestsText.advice(report)).singleElement().asString().startsWith("No test touches M1:");
    }

    @Test
    void cachedResultsWithoutRowsOrRemarksStillOpen() throws Exception {
        String cached = """
                {"tests":[{"name":"ATest.answers","fault":null,"kills":["mute"],"reaches":[]}],"leftOut":[]}""";

        assertThat(WireText.read(cached, TestResults.class))
                .isEqualTo(new TestResults(REPORT.tests().subList(0, 1), List.of(), List.of()));
    }
}
