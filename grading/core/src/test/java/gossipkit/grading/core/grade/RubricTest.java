package gossipkit.grading.core.grade;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RubricTest {

    @ParameterizedTest
    @CsvSource({
        // E: the essential check passed, e: it failed. S1 to S4: another check of that rule passed, s1 to s4: it
        // failed.
        "E, 15.0",
        "e, 0.0",
        "E S2, 15.0",
        "E s2, 9.4",
        "e S2, 0.0",
        "E S2 s3, 11.3",
        "E S2 S3 s4, 12.2",
        "E S2 s3 s4, 9.4",
        "E s2 s2 s2, 9.4",
        "E s1, 3.8",
        "E E s2, 9.4",
        "E e S2, 0.0",
        // Without an essential check, as in an imported lab, there is no quarter.
        "S1, 15.0",
        "S1 s2, 7.5",
        "s1, 0.0",
        "'', 0.0"
    })
    void theEssentialCheckIsWorthAQuarterAndEachRuleAnEqualShareOfTheRest(String checks, String points) {
        assertThat(item(checks).points()).hasToString(points);
    }

    @Test
    void whatNamesNoRuleCostsAllRulesOfItsCheck() {
        CheckResult crashed = result(Swim.item("refutation"), false, Outcome.CRASHED, Swim.rule("S2"), Swim.rule("S3"));
        List<CheckResult> results = new ArrayList<>(results(Swim.item("refutation"), "E S2 S3 S4"));
        results.add(crashed);

        assertThat(Rubric.items(Swim.LAB, results, Optional.of(Swim.item("refutation")))
                        .get(0)
                        .points())
                .hasToString("9.4");
    }

    @Test
    void whoeverChangesThePointsScoresTheSameOutcomesAnew() {
        GradeReport today = report(Rubric.items(Swim.LAB, all("E S2 s3"), Optional.empty()));
        GradeReport kept = today.with(
                today.items().stream()
                        .map(item -> new ItemReport(item.item(), Points.of(1), item.checks()))
                        .toList(),
                List.of());

        assertThat(kept.score()).hasToString("10.0");
        assertThat(Rubric.scoredAnew(kept)).isEqualTo(today);
    }

    @Test
    void nothingButPassedEarnsPoints() {
        for (Outcome outcome : Outcome.values()) {
            List<CheckResult> results = List.of(result(Swim.item("leave"), true, outcome, Swim.rule("L1")));
            int tenths = Rubric.items(Swim.LAB, results, Optional.of(Swim.item("leave")))
                    .get(0)
                    .points()
                    .tenths();
            assertThat(tenths).as(outcome.name()).isEqualTo(outcome == Outcome.PASSED ? 50 : 0);
        }
    }

    @Test
    void theScoreIsTheSumOfWhatIsShown() {
        List<CheckResult> results = new ArrayList<>();
        for (Item item : Swim.LAB.exercise().items()) {
            results.addAll(results(item, "E S2 S3 s4"));
        }
        GradeReport report = report(Rubric.items(Swim.LAB, results, Optional.empty()));

        int tenths =
                report.items().stream().mapToInt(item -> item.points().tenths()).sum();
        assertThat(report.score().tenths()).isEqualTo(tenths).isEqualTo(812);
        assertThat(report.maxScore()).isEqualTo("100");
        assertThat(report.passed()).isTrue();
        assertThat(report.xp()).isEqualTo(162);
    }

    @Test
    void allPassedIsAHundred() {
        GradeReport report = report(Rubric.items(Swim.LAB, all("E S2"), Optional.empty()));

        assertThat(report.score()).hasToString("100.0");
        assertThat(report.xp()).isEqualTo(200);
    }

    @Test
    void oneItemAloneIsMeasuredByItself() {
        GradeReport half = report(
                Rubric.items(Swim.LAB, results(Swim.item("refutation"), "E s1"), Optional.of(Swim.item("refutation"))));
        GradeReport more = report(Rubric.items(
                Swim.LAB, results(Swim.item("refutation"), "E S2 s3"), Optional.of(Swim.item("refutation"))));

        assertThat(half.maxScore()).isEqualTo("15");
        assertThat(half.passed()).isFalse();
        assertThat(more.passed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"80, true", "81, false"})
    void exactlyThePassMarkIsEnough(int passMark, boolean passed) {
        GradeReport report = versions("passMark: " + passMark, "conflict\\..*");

        assertThat(report.score().value()).isEqualTo(80);
        assertThat(report.passed()).isEqualTo(passed);
    }

    @Test
    void onlyTheRunsOfAGuaranteeWithoutALaterTaskDecideThePass() {
        assertThat(versions("hints: 1", "guarantee.no-write-is-lost").passed()).isFalse();
        assertThat(versions("hints: 1", "guarantee.no-write-is-lost.+"))
                .matches(GradeReport::passed)
                .matches(report -> !report.guarantees().stream().allMatch(CheckReport::passed));
    }

    @Test
    void aCachedGradeLosesWhatTheCourseHasDropped() {
        GradeReport report = versions("points: {merge: 35, restart: 0}", "");

        assertThat(report.maxScore()).isEqualTo("100");
        assertThat(report.score()).hasToString("100.0");
        assertThat(report.guarantees()).map(CheckReport::id).isNotEmpty().noneMatch(id -> id.contains("restart"));
        assertThat(versions("guarantees: false", "guarantee.*").passed()).isTrue();
    }

    @Test
    void theBonusGetsItsPointsInTheSameWayAndNeverChangesTheScore() {
        List<CheckResult> results = Swim.LAB.bonusItems().stream()
                .flatMap(item -> results(item, "E S2").stream())
                .toList();
        List<ItemReport> tasks = Rubric.items(Swim.LAB, all("E S2"), Optional.empty());

        GradeReport report = report(tasks).with(tasks, Rubric.bonus(Swim.LAB, results));

        assertThat(report.score()).hasToString("100.0");
        assertThat(report.bonus()).hasToString("100.0");
        assertThat(report.xp()).isEqualTo(600);
        assertThat(report.isPerfect()).isTrue();
    }

    /** A batch reads this list to decide whether a cached grade still holds after a task is dropped. */
    @Test
    void theFailuresOfTasksAndBonusAreListedTogether() {
        List<CheckResult> bonus = results(Swim.LAB.bonusItems().get(0), "e");

        GradeReport report = report(List.of()).with(List.of(item("E s2")), Rubric.bonus(Swim.LAB, bonus));

        assertThat(report.failures()).hasSize(1);
        assertThat(report.allFailures()).hasSize(2);
    }

    /** A cached grade of the whole lab, as a course scores it. The checks whose ids match have crashed. */
    private static GradeReport versions(String course, String crashed) {
        Lab whole = Labs.whole("versions");
        CheckCatalogue checks = CheckCatalogue.of(whole);
        List<CheckResult> results = Stream.concat(whole.exercise().items().stream(), Stream.of(Item.GUARANTEES))
                .flatMap(item -> checks.of(item).stream())
                .map(check -> CheckResult.of(check, check.id().matches(crashed) ? Outcome.CRASHED : Outcome.PASSED))
                .toList();
        GradeHeader header =
                new GradeHeader("1", CourseLabs.of("versions", course), "x", OptionalLong.of(1), Isolation.NONE);
        List<ItemReport> tasks = Rubric.items(whole, results, Optional.empty());
        return Rubric.scoredAnew(new GradeReport(header, Verdict.GRADED, Optional.empty(), tasks, "")
                .withGuarantees(Rubric.guarantees(results)));
    }

    private static ItemReport item(String checks) {
        return Rubric.items(Swim.LAB, results(Swim.item("refutation"), checks), Optional.of(Swim.item("refutation")))
                .get(0);
    }

    private static GradeReport report(List<ItemReport> items) {
        return new GradeReport(
                new GradeHeader("1", Swim.LAB, "x", OptionalLong.of(1), Isolation.NONE),
                Verdict.GRADED,
                Optional.empty(),
                items,
                "");
    }

    private static List<CheckResult> all(String checks) {
        return Swim.LAB.exercise().items().stream()
                .flatMap(item -> results(item, checks).stream())
                .toList();
    }

    private static List<CheckResult> results(Item item, String checks) {
        return Stream.of(checks.split(" "))
                .filter(check -> !check.isEmpty())
                .map(check -> result(
                        item,
                        check.equalsIgnoreCase("E"),
                        Character.isUpperCase(check.charAt(0)) ? Outcome.PASSED : Outcome.FAILED,
                        check.equalsIgnoreCase("E") ? Swim.rule("S1") : Swim.rule(check.toUpperCase(Locale.ROOT))))
                .toList();
    }

    private static CheckResult result(Item item, boolean essential, Outcome outcome, Rule... rules) {
        CheckInfo check = check(item.id() + ".x", item, essential, rules);
        return outcome == Outcome.PASSED
                ? CheckResult.passed(check)
                : CheckResult.of(check, outcome, Failure.of("found"));
    }

    private static CheckInfo check(String id, Item item, boolean essential, Rule... rules) {
        Method method = RubricTest.class.getDeclaredMethods()[0];
        return new CheckInfo(
                Swim.LAB,
                id,
                item,
                List.of(rules),
                essential,
                false,
                List.of("hint"),
                RubricTest.class,
                method,
                List.of());
    }

    @Test
    void aKeptGradeIsWorthWhatTheCardSaysToday() {
        Item today = Swim.item("leave");
        Item before = new Item(
                today.id(),
                false,
                today.number(),
                today.category(),
                today.points().add(BigDecimal.TEN));
        List<CheckReport> passed = CheckCatalogue.of(Swim.LAB).of(today).stream()
                .map(CheckResult::passed)
                .map(CheckReport::of)
                .toList();
        GradeReport kept = new GradeReport(
                new GradeHeader("1", Swim.LAB, "alice", OptionalLong.of(1), Isolation.NONE),
                Verdict.GRADED,
                Optional.empty(),
                List.of(new ItemReport(before, Points.of(before.points()), passed)),
                "");

        assertThat(Rubric.scoredAnew(kept).score()).isEqualTo(Points.of(today.points()));
    }
}
