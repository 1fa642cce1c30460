package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What reports say with {@code rules: page}, and where only a guarantee breaks. The outcomes are made up. */
class PageWordingTest {

    private static final Lab BY_PAGE = CourseLabs.of("swim", "rules: page");
    private static final Pattern RULE = Pattern.compile(
            Swim.LAB.exercise().rules().stream().map(Rule::id).collect(Collectors.joining("|", "\\b(", ")\\b")));
    private static final Failure BROKEN = Failure.ofGuarantee("node2 stayed SUSPECT", Optional.empty());

    private static Stream<CheckInfo> checks(Lab lab) {
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        return Stream.concat(catalogue.base().stream(), catalogue.guarantees().stream());
    }

    private static Stream<String> checksOfPage() {
        return checks(BY_PAGE).map(CheckInfo::id);
    }

    /** The last check of each task and of the guarantees, and those that show a classic mistake. */
    private static Stream<String> checksOfEachKind() {
        Map<Item, String> last = new LinkedHashMap<>();
        checks(BY_PAGE).forEach(check -> last.put(check.item(), check.id()));
        return checksOfPage()
                .filter(id -> last.containsValue(id)
                        || BY_PAGE.classicMistakes().stream()
                                .anyMatch(mistake -> mistake.checks().contains(id)));
    }

    /** A grade in which only that check fails. */
    private static GradeReport failing(Lab lab, String id, Failure failure) {
        List<CheckResult> results = checks(lab)
                .map(check -> check.id().equals(id)
                        ? CheckResult.of(check, Outcome.FAILED, failure)
                        : CheckResult.of(check, Outcome.PASSED))
                .toList();
        GradeHeader header = new GradeHeader("1", lab, "ada", OptionalLong.of(1), Isolation.NONE);
        return new GradeReport(
                        header, Verdict.GRADED, Optional.empty(), Rubric.items(lab, results, Optional.empty()), "")
                .withGuarantees(results.stream()
                        .filter(result -> result.check().isGuarantee())
                        .map(CheckReport::of)
                        .toList());
    }

    /** What the check is there to find, or else a clause that has hints and endangers a guarantee. */
    private static Failure ruleFailureOf(String id) {
        String clause = BY_PAGE.classicMistakes().stream()
                .filter(mistake -> mistake.checks().contains(id))
                .map(mistake -> mistake.rule().id())
                .findFirst()
                .or(() -> BY_PAGE.exercise()
                        .determinism()
                        .filter(named -> named.check().equals(id))
                        .map(named -> named.rule()))
                .orElse("G6.no-flood");
        return Failure.ofRule(clause, "one", "two", Optional.empty()).asSymptom();
    }

    @ParameterizedTest
    @MethodSource("checksOfPage")
    void eachFailureQuotesThePageAndCitesNoRule(String id) {
        GradeReport report = failing(BY_PAGE, id, ruleFailureOf(id));
        CheckReport failed =
                report.allChecks().filter(check -> !check.passed()).findFirst().orElseThrow();
        String text = TextReport.withAllFailures(report, Paint.PLAIN, "ada", 3);

        assertThat(failed.hints())
                .hasSize(3)
                .isEqualTo(BY_PAGE.statement(id).orElseThrow().hints());
        assertThat(text.replaceAll("\\s+", " "))
                .contains("the page " + BY_PAGE.statement(id).orElseThrow().sentence())
                .doesNotContainPattern(RULE);
    }

    @ParameterizedTest
    @MethodSource("checksOfEachKind")
    void noFormatCitesARule(String id) {
        assertThat(ReportFiles.of(failing(BY_PAGE, id, ruleFailureOf(id)), "ada", 3))
                .allSatisfy((name, file) -> assertThat(file).as(name).doesNotContainPattern(RULE));
    }

    @Test
    void anEssentialCheckStillShowsItsClassicMistake() {
        String id = "indirect_probe.silence-asks-the-relays";

        assertThat(Result.of(failing(BY_PAGE, id, ruleFailureOf(id))))
                .isEqualTo("not passed: 90.0 of 100. Task 5 prevents a pass: no indirect probe (classic mistake A)");
    }

    @Test
    void aFloodLeavesAGuaranteeUnjudged() {
        String id = "guarantee.every-crash-is-noticed";

        assertThat(Result.of(failing(BY_PAGE, id, ruleFailureOf(id))))
                .contains("A run did not finish", "(it needs tasks 1, 2, 4 and 7)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "swim | page | guarantee.every-crash-is-noticed | tasks 1, 2, 4 and 7",
                "swim | page | guarantee.false-suspicions-are-rare | tasks 2, 3, 4 and 5",
                "swim | false | guarantee.the-cluster-falls-quiet | tasks 1, 4, 6 and 7",
                "swim | true | guarantee.every-join-is-noticed | tasks 1, 2 and 6"
            })
    void fullPointsWithoutAPassNameTheTasksOfTheGuarantee(String lab, String rules, String id, String tasks) {
        GradeReport report = failing(CourseLabs.of(lab, "rules: " + rules), id, BROKEN);
        String needs = "(it needs " + tasks + ")";

        assertThat(Result.of(report)).startsWith("not passed: 100.0 of 100").endsWith(needs);
        assertThat(Result.next(report)).contains(id + " " + needs);
        assertThat(ReportFiles.of(report, "ada", 1))
                .allSatisfy((name, file) -> assertThat(file).as(name).contains(needs));
    }

    @Test
    void aGuaranteeWithoutTasksOfItsOwnNeedsThoseOfAll() {
        Lab rumour = CourseLabs.of("rumour", "rules: false");

        assertThat(Result.of(failing(rumour, rumour.guarantees().get(0).check(), BROKEN)))
                .endsWith("(it needs tasks 1, 2, 3, 4 and 5)");
    }
}
