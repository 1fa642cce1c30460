package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.analysis.Witness;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.result.ValueMismatch;
import gossipkit.grading.mutation.Exclusion;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitMutation;
import gossipkit.grading.mutation.PitOutcome;
import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.Score;
import gossipkit.grading.mutation.SmallReport;
import gossipkit.grading.report.Schemas;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.MutationIdentifier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class InstructorReportTest {

    private final InstructorReport report = SmallReport.report();

    @Test
    void theScoreIsKilledOutOfAllRoundedDown() {
        assertThat(report.score()).hasToString("1 / 2 = 50.0 %");
        assertThat(report.pit().reference().results().orElseThrow().score()).hasToString("1 / 3 = 33.3 %");
        assertThat(new Score(1_999, 2_000).percent()).isEqualTo("99.9");
        assertThat(new Score(0, 0).percent()).isEqualTo("0.0");
    }

    @Test
    void aRuleWithoutACheckIsFound() {
        assertThat(report.unguarded())
                .hasSize(Swim.LAB.rules().size() - 2)
                .startsWith("V1", "V2")
                .doesNotContain("P2", "P3");
        assertThat(InstructorMarkdown.of(report)).contains("**Without a check: V1, V2, ");
        assertThat(page(report)).contains("<dd>V1, V2, ");
    }

    @Test
    void pageTextAndJsonSayTheSameNumbers() throws Exception {
        String page = page(report);
        String text = InstructorMarkdown.of(report);
        Schemas.assertValid("mutation-report", SchemaJson.of(report));
        JsonNode mutants = new ObjectMapper().readTree(SchemaJson.of(report)).at("/files/Pinger.java/mutants");

        assertThat(page)
                .contains(
                        "<strong>50.0 %</strong>",
                        "1 / 3 = 33.3 % killed (excluded: 1 equivalent; without them: 1 / 2 = 50.0 %;", "2 open");
        assertThat(text)
                .contains(
                        "| written mutants | 1 / 2 = 50.0 % |",
                        "| 1 / 3 = 33.3 % killed (excluded: 1 equivalent; without them: 1 / 2 = 50.0 %;");
        assertThat(mutants.findValuesAsString("status"))
                .containsExactly("Killed", "Survived", "Killed", "Ignored", "NoCoverage");
        assertThat(text).contains("`mutant:two`").contains("PIT: `Pinger.one | ReturnMutator | return 1;`");
    }

    @Test
    void theSummaryBeginsWithScoresAndChangesAndEndsWithTheRules() {
        String text = InstructorMarkdown.of(report);

        assertThat(text).containsSubsequence("| written mutants |", "## Since the last report", "## Survivors");
        assertThat(text.substring(text.lastIndexOf("\n## "))).startsWith("\n## Rules");
    }

    @Test
    void theSummaryGivesEachSurvivorItsFileLineAndChangeAsText() {
        assertThat(InstructorMarkdown.of(report))
                .contains(
                        "- Pinger.java:3, `return 1;` becomes `return 2;`, `mutant:two`: \\<b\\>counts",
                        "- Pinger.java:3, replaced 1 with 0. PIT: ");
    }

    @Test
    void aBacktickInAChangedLineDoesNotEndItsCode() {
        Difference difference = SmallReport.difference("return 1;", "return '`';");

        assertThat(new SurvivorText(text -> text).of(report.matrix().survivors().get(0), difference))
                .contains("`return 1;` becomes `` return '`'; ``");
    }

    @Test
    void onlyAChangeOfOneLineIsQuoted() {
        assertThat(SmallReport.difference("return 1;", "return 2;").onlyReplacedLine())
                .contains("        return 1;");
        assertThat(List.of(
                        SmallReport.difference("        return 1;\n", ""),
                        SmallReport.difference("    int one", "    int a;\n    int b;\n    int one"),
                        SmallReport.difference("return 1;", "int a = 2;\nreturn a;")))
                .allMatch(difference -> difference.onlyReplacedLine().isEmpty());
    }

    @Test
    void pageAndMarkdownSayWhatWasNotRunAndHowToRunIt() {
        assertThat(List.of(page(report), InstructorMarkdown.of(report)))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "1 run now, 1 from the record",
                                "from the cache, not run now",
                                "grading/kit mutants --lab swim",
                                "delete mutation/swim in the kit",
                                "grading/kit report --lab swim --with-pit --out report")
                        .doesNotContain("home/"));
    }

    @Test
    void thePageBeginsWithTheScoresAndEndsWithFoldedDiagnostics() {
        assertThat(page(report))
                .containsSubsequence(
                        "id=\"scores\"",
                        "id=\"classics\"",
                        "no check (SURVIVED)",
                        "id=\"tasks\"",
                        "id=\"survivors\"",
                        "id=\"matrix\"",
                        "<details id=\"first-failures\" class=\"fold\">",
                        "<details id=\"legend\" class=\"fold\">");
    }

    @Test
    void aMutantCountsOnceForATaskHoweverManyOfItsChecksFail() {
        assertThat(TaskKills.of(SmallReport.report(List.of(SmallReport.ANSWERS), Status.KILLED)))
                .contains(new TaskKills(Swim.item("ping_ack"), 2, 1), new TaskKills(Swim.item("leave"), 0, 0));
    }

    @Test
    void thePageBeforeTheVariantsSaysSoAndLeavesNoHistory(@TempDir Path out) {
        PitFindings early =
                new PitFindings(report.pit().reference(), List.of(PitOutcome.missing("variant bits", true)));
        InstructorFolder folder = new InstructorFolder(out, new Backups());

        folder.writePreliminary(List.of(report.with(early.beforeVariants())));

        assertThat(out.resolve("report.html"))
                .content()
                .contains("33.3 %", "before PIT began on the variants")
                .doesNotContain("PIT in total", "PIT: stale");
        assertThat(out.resolve(History.FILE)).doesNotExist();
        assertThat(folder.write(List.of(report)).get(0).changes()).isEmpty();
    }

    @Test
    void anEarlyPageSaysThatItIsIncompleteAndHowTheScoreHasMoved(@TempDir Path out) {
        InstructorFolder folder = new InstructorFolder(out, new Backups());
        InstructorReport before = SmallReport.report(List.of(), Status.SURVIVED);
        InstructorReport after = SmallReport.report(List.of(SmallReport.ANSWERS), Status.KILLED);
        folder.write(List.of(before));
        String id = before.matrix().survivors().get(0).mutant().id();

        folder.writeEarly(new EarlyPage(Map.of(after.lab(), folder.describe(new WrittenScore(after.matrix())))));

        assertThat(folder.describe(new WrittenScore(before.matrix())))
                .anyMatch(line -> line.startsWith("SURVIVED: " + id));
        for (String page : List.of("report.html", "index.html", "swim/report.html")) {
            assertThat(out.resolve(page)).content().contains("incomplete", "0 of 2, now 2 of 2", "killed now: " + id);
        }
        folder.write(List.of(after));
        assertThat(out.resolve("report.html")).content().doesNotContain("incomplete");
    }

    @Test
    void withoutPitNothingIsSaidToBeExcluded() {
        InstructorReport small = SmallReport.report(List.of(SmallReport.ANSWERS), Status.KILLED);
        InstructorReport withoutPit = SmallReport.with(small, SmallReport.NO_PIT);

        assertThat(page(withoutPit))
                .contains("PIT: not run", "mvn -Pmutation verify")
                .doesNotContain("exclusion", "in total");
        assertThat(InstructorMarkdown.of(withoutPit))
                .contains("| PIT on the reference | not run", "mvn -Pmutation verify")
                .doesNotContain("excluded", "model-written");
    }

    @Test
    void theVariantsHaveOneScoreAndTheirSurvivorsAreListed() {
        PitOutcome variant =
                SmallReport.ofVariant("bits", report.pit().reference().results().orElseThrow());
        InstructorReport both =
                SmallReport.with(report, new PitFindings(report.pit().reference(), List.of(variant, variant)));

        assertThat(both.openSurvivors()).isEqualTo(4);
        assertThat(page(both))
                .contains(
                        "2 equivalent; without them: 2 / 4",
                        "variant bits: 1 open",
                        "variant bits: 1 with an exclusion");
        assertThat(InstructorMarkdown.of(both))
                .contains("| PIT on the variants | 2 / 6 = 33.3 %", "PIT, variant bits: `Pinger.one | ReturnMutator");
    }

    @Test
    void anOpenSurvivorHasItsWitnessAndBothWaysOn() throws Exception {
        Witness.Run run = new Witness.Run(
                3,
                "tick() of ann",
                Optional.of(new ValueMismatch("[<a>]", "[b]")),
                Optional.of("ann --<Ping>--> bob"),
                "t");
        Witness differs = new Witness(SmallReport.ANSWERS, "PingChecks.answers", 90, Optional.of(run));
        Witness same = new Witness(SmallReport.SILENCE, "PingChecks.silence", 12_345, Optional.empty());
        PitResults results = new PitResults(Stream.of(differs, same)
                .map(witness ->
                        SmallReport.mutation("MathMutator", "").with("SURVIVED", List.of(), Optional.of(witness)))
                .toList());
        InstructorReport both = SmallReport.with(
                report, new PitFindings(report.pit().reference(), List.of(SmallReport.ofVariant("bits", results))));

        assertThat(page(both))
                .containsSubsequence(
                        "id=\"survivors-variant-bits\" class=\"fold\" open",
                        "It answers differently after 2 calls, in tick() of ann.",
                        "[&lt;a&gt;]",
                        "[b]",
                        "ann --&lt;Ping&gt;--&gt; bob",
                        "PingChecks.answers",
                        "grading/kit replay t mutants/variants/swim/bits",
                        "mutants/variants/swim/bits/equivalent-mutations.txt",
                        "Pinger.one | MathMutator | return 1;",
                        "No answer differed in 12,345 calls.");
        assertThat(both.pit().variantsText()).startsWith("0 / 2 = 0.0 %");
        JsonNode file = new ObjectMapper().readTree(SchemaJson.of(both)).at("/files/variants~1bits~1Pinger.java");
        assertThat(file.get("source").asString()).isEqualTo(SmallReport.SOURCE);
        assertThat(file.findValuesAsString("statusReason")).last().isEqualTo("No answer differed in 12,345 calls.");
    }

    @Test
    void anExclusionHoldsWhateverNumberTheCompilerGivesALambda() {
        Location lambda = Location.location(ClassName.fromString("a.Pinger"), "lambda$one$7", "()I");
        MutationDetails details =
                new MutationDetails(new MutationIdentifier(lambda, 1, "a.MathMutator"), "Pinger.java", "", 3, 0);
        PitMutation mutation = PitMutation.of(details, SmallReport.sources(SmallReport.SOURCE));

        assertThat(SmallReport.exclusions("Pinger.lambda$one$0 | MathMutator | return 1; ", "\tWhy.")
                        .find(mutation.with("SURVIVED", List.of(), Optional.empty()))
                        .map(Exclusion::reason))
                .contains("Why.");
    }

    @Test
    void longListsAreCutInTheSummary() {
        PitResults many = new PitResults(Collections.nCopies(50_000, SmallReport.mutation("MathMutator", "SURVIVED")));
        PitFindings pit = new PitFindings(SmallReport.ofReference(many), List.of());

        assertThat(InstructorMarkdown.of(SmallReport.with(report, pit)))
                .hasSizeLessThan(7_000)
                .contains("and 49971 more");
    }

    private static String page(InstructorReport shown) {
        return InstructorPage.of(shown, InstructorFolder.INDEX);
    }

    @Test
    void whatMutantsSayEndsNeitherAnElementNorAScript() {
        String page = page(report);
        assertThat(page).contains("&lt;b&gt;counts&lt;/b&gt; &amp; twice").doesNotContain("<b>", "<script>x");

        String elements = ElementsPage.of(report, SchemaJson.of(report));
        assertThat(elements).contains("return \\\"\\u003c/script>\\\"").containsOnlyOnce("</script");
    }

    @Test
    void aMutantStandsWhereItDiffersFromTheReference() {
        Difference difference = report.differences().get("two");
        assertThat(difference.firstLine()).isEqualTo(3);
        assertThat(difference.lastLine()).isEqualTo(3);
        assertThat(difference.replacement()).isEqualTo("        return 2;");
    }

    @Test
    void whatIsOnlyAddedStandsBeforeTheNextLine() {
        Difference difference = SmallReport.difference("    int one", "    // new\n    int one");
        assertThat(difference.firstLine()).isEqualTo(2);
        assertThat(difference.lastLine()).isEqualTo(2);
        assertThat(difference.replacement()).isEqualTo("    // new");
    }

    @Test
    void aReportIsComparedWithTheLast() {
        Snapshot last = Snapshot.of(report);

        assertThat(report.since(Optional.empty()).changes()).isEmpty();
        assertThat(report.since(Optional.of(last)).changes()).contains(List.of());
        InstructorReport next = SmallReport.report(List.of(SmallReport.SILENCE), Status.KILLED);
        assertThat(next.since(Optional.of(last)).changes().orElseThrow())
                .containsExactly(
                        "mutant mute: now killed by " + SmallReport.SILENCE + ", too",
                        "mutant mute: no longer killed by " + SmallReport.ANSWERS,
                        "mutant two: SURVIVED before, KILLED now");
        assertThat(page(next.since(Optional.of(last)))).contains("<li>mutant two: SURVIVED before");
    }
}
