package gossipkit.grading.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What decides a pass beside the points. */
class PassTest {

    private static final String GUARANTEE = "guarantee.a-crash-is-found";
    private static final ClassicMistake MARKED =
            new ClassicMistake("A", "no bound", Swim.rule("G3"), List.of("fanout_limit.marks"), true);
    private static final ClassicMistake UNMARKED =
            new ClassicMistake("B", "no relays", Swim.rule("P4"), List.of("indirect_probe.blames"), false);
    private static final Lab LAB = lab(MARKED, UNMARKED);

    private static final Failure TOO_FEW = Failure.ofRule("G3", "3 messages", "1", Optional.empty());

    @Test
    void aBrokenGuaranteeCostsThePassButNoPoints() {
        GradeReport report = report().withGuarantees(List.of(guarantee(Outcome.FAILED)));

        assertThat(report.score()).hasToString("100.0");
        assertThat(report.passed()).isFalse();
        assertThat(report.isPerfect()).isFalse();
        assertThat(report.diagnosis().leadingGuarantee()).map(CheckReport::id).contains(GUARANTEE);
    }

    @ParameterizedTest
    @EnumSource(Outcome.class)
    void onlyAGuaranteeThatRanAndHeldCounts(Outcome outcome) {
        GradeReport report = report().withGuarantees(List.of(guarantee(outcome)));

        assertThat(report.passed()).isEqualTo(outcome == Outcome.PASSED);
    }

    @Test
    void aHiddenSeedTakesTheTokenOfAGuaranteeAndLeavesItsOutcome() {
        GradeReport shown =
                new LearnersView(false, false).of(report().withGuarantees(List.of(guarantee(Outcome.FAILED))));

        assertThat(shown.passed()).isFalse();
        assertThat(shown.guarantees())
                .singleElement()
                .extracting(CheckReport::replay)
                .isEqualTo(Optional.empty());
    }

    @Test
    void aClassicMistakeNeedsItsSymptom() {
        GradeReport other = report(failed("fanout_limit.marks", "G3", Outcome.FAILED, TOO_FEW));
        GradeReport seen = report(failed("fanout_limit.marks", "G3", Outcome.FAILED, TOO_FEW.asSymptom()));

        assertThat(other.passed()).isTrue();
        assertThat(seen.score()).isEqualTo(other.score());
        assertThat(seen.classicMistakes()).containsExactly(MARKED);
        assertThat(seen.passed()).isFalse();
    }

    @Test
    void withACardThatListsChecksTheBlamedRuleIsTheSymptomAndACrashIsNone() {
        Failure blaming = Failure.ofRule("P4", "3 PingReqs", "none", Optional.empty());

        assertThat(report(failed("indirect_probe.blames", "P4", Outcome.FAILED, blaming))
                        .classicMistakes())
                .containsExactly(UNMARKED);
        assertThat(report(failed("indirect_probe.blames", "P4", Outcome.CRASHED, Failure.of("threw")))
                        .classicMistakes())
                .isEmpty();
    }

    @Test
    void aClassicMistakeIsReadBeforeTheRuleThatMostChecksNameAndBeforeAGuarantee() {
        Failure earlier = Failure.ofRule("J1", "a SyncRequest", "none", Optional.empty());
        GradeReport report = report(
                        failed("bootstrap.one", "J1", Outcome.FAILED, earlier),
                        failed("bootstrap.two", "J1", Outcome.FAILED, earlier),
                        failed("fanout_limit.marks", "G3", Outcome.FAILED, TOO_FEW.asSymptom()))
                .withGuarantees(List.of(guarantee(Outcome.FAILED)));

        assertThat(report.diagnosis().withUnmetGuarantees(report.diagnosis().mistakes()))
                .map(CheckReport::id)
                .containsExactly("fanout_limit.marks", "bootstrap.one", "bootstrap.two", GUARANTEE);
    }

    @Test
    void withEnoughPointsAClassicMistakeIsReadBeforeAnEarlierTaskAtZero() {
        Failure noAck = Failure.ofRule("P3", "an Ack", "none", Optional.empty());
        GradeReport report = report(
                CheckResult.of(check("ping_ack.answers", Swim.item("ping_ack"), true, "P3"), Outcome.FAILED, noAck),
                failed("fanout_limit.marks", "G3", Outcome.FAILED, TOO_FEW.asSymptom()));

        assertThat(report.diagnosis().mistakes())
                .map(CheckReport::id)
                .containsExactly("fanout_limit.marks", "ping_ack.answers");
    }

    @Test
    void aRuleThatABrokenGuaranteeDependsOnIsReadFirstInItsEarliestTask() {
        GradeReport report = report(
                        breaking("bootstrap.slip", "J1"),
                        breaking("dead_transition.example-of-the-rule", "T3.suspect-dies"),
                        breaking("fanout_limit.cluster", "T3.crash-is-noticed"))
                .withGuarantees(List.of(brokenGuarantee()));

        assertThat(firstFailure(report)).contains("dead_transition.example-of-the-rule");
    }

    @Test
    void anUnlistedRuleIsReadBeforeABrokenGuaranteeOnlyIfTheGuaranteeNeedsItsTask() {
        List<CheckReport> broken = List.of(brokenGuarantee());

        assertThat(firstFailure(report(breaking("ping_ack.bug", "P3")).withGuarantees(broken)))
                .contains("ping_ack.bug");
        assertThat(firstFailure(report(breaking("leave.slip", "L1")).withGuarantees(broken)))
                .isEmpty();
    }

    @Test
    void aStackOverflowInAGuaranteeIsShownInTheTaskThatHasOneToo() {
        Failure overflow = Failure.of("threw").causedBy("StackOverflowError");
        CheckResult slip = breaking("bootstrap.slip", "J1");
        CheckResult crash = failed("ping_ack.crash", "P3", Outcome.CRASHED, overflow);
        List<CheckReport> crashed = List.of(guarantee(Outcome.CRASHED, overflow));

        assertThat(firstFailure(report(slip, crash).withGuarantees(crashed))).contains("ping_ack.crash");
        assertThat(firstFailure(report(slip).withGuarantees(crashed))).isEmpty();
    }

    @Test
    void aKeptGradeDoesNotNameAMistakeThatTheCardHasDropped() {
        GradeReport seen = report(failed("fanout_limit.marks", "G3", Outcome.FAILED, TOO_FEW.asSymptom()));
        GradeReport anew = Rubric.scoredAnew(report(lab(UNMARKED), seen.items()));

        assertThat(anew.passed()).isTrue();
        assertThat(anew.failures()).singleElement().matches(check -> !check.showsClassicMistake());
    }

    private static GradeReport report(CheckResult... failures) {
        Stream<CheckResult> essential = LAB.exercise().items().stream()
                .map(item -> CheckResult.passed(check(item.id() + ".example", item, true, "V1", "V2")));
        return report(
                LAB,
                Rubric.items(LAB, Stream.concat(essential, Stream.of(failures)).toList(), Optional.empty()));
    }

    private static GradeReport report(Lab lab, List<ItemReport> items) {
        return new GradeReport(
                new GradeHeader("1", lab, "x", OptionalLong.of(1), Isolation.NONE),
                Verdict.GRADED,
                Optional.empty(),
                items,
                "");
    }

    private static CheckResult failed(String id, String rule, Outcome outcome, Failure failure) {
        return CheckResult.of(check(id, Swim.item(id.split("\\.")[0]), false, rule), outcome, failure);
    }

    private static CheckResult breaking(String id, String clause) {
        return failed(
                id, clause.split("\\.")[0], Outcome.FAILED, Failure.ofRule(clause, "one", "none", Optional.empty()));
    }

    private static Optional<String> firstFailure(GradeReport report) {
        return report.diagnosis().firstFailure().map(group -> group.first().id());
    }

    private static CheckReport brokenGuarantee() {
        return guarantee(Outcome.FAILED, Failure.ofGuarantee("nobody noticed", Optional.empty()));
    }

    private static CheckReport guarantee(Outcome outcome, Failure failure) {
        return CheckReport.of(CheckResult.of(check(GUARANTEE, Item.GUARANTEES, false), outcome, failure));
    }

    private static CheckReport guarantee(Outcome outcome) {
        return CheckReport.of(CheckResult.of(check(GUARANTEE, Item.GUARANTEES, false), outcome)
                .withToken(new Token(GUARANTEE, 1, SampleJson.write(List.of()))));
    }

    private static CheckInfo check(String id, Item item, boolean essential, String... rules) {
        return new CheckInfo(
                LAB,
                id,
                item,
                Stream.of(rules).map(Swim::rule).toList(),
                essential,
                false,
                List.of(),
                PassTest.class,
                PassTest.class.getDeclaredMethods()[0],
                List.of());
    }

    private static Lab lab(ClassicMistake... mistakes) {
        Lab swim = Swim.LAB;
        return new Lab(
                swim.id(),
                swim.place(),
                swim.title(),
                swim.hours(),
                swim.passMark(),
                swim.exercise(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                List.of(new Guarantee(GUARANTEE, "a crash is found", List.of(), List.of("T3.crash-is-noticed"))),
                List.of(mistakes),
                Set.of(),
                Map.of(),
                Map.of(),
                Optional.empty(),
                CourseTerms.NONE,
                JavaRelease.DEFAULT);
    }

    @Test
    void aCachedGradeHasTheFieldsOfItsHeaderFirstAndAtItsTopLevel() throws IOException {
        String line = WireText.of(report());

        assertThat(line).startsWith("{\"kit\":\"1\",\"lab\":").doesNotContain("header");
        assertThat(WireText.of(WireText.read(line, GradeReport.class))).isEqualTo(line);
    }
}
