package gossipkit.grading.core.grade;

import gossipkit.grading.core.lab.CheckWeights;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The marking table. Without its essential check an item is worth nothing. With it, it is worth a quarter of its
 * points, and each of its rules that no failed check blames earns an equal share of the rest. Full points are only for
 * items that lose no share. A check that names no rule counts as a rule of its own, with its {@link CheckWeights weight}. An
 * item without an essential check, as in an imported lab, has no such quarter. If a course sets
 * {@code rules: false}, the essential checks alone decide the points of each task that has one. With
 * {@code rules: page}, the checks that are there for the gate or for a classic mistake have no share.
 */
public final class Rubric {

    private static final double QUARTER = 0.25;

    /** Lets an exact half round up although doubles compute it. */
    private static final double ROUNDING_SLACK = 1e-9;

    private Rubric() {}

    /**
     * @param results what came of the checks, in the catalogue's order
     * @param item only that item, or all of the exercise itself
     * @return a report for each item asked for, also for one without checks
     */
    public static List<ItemReport> items(Lab lab, List<CheckResult> results, Optional<Item> item) {
        return item.equals(Optional.of(Item.GUARANTEES))
                ? List.of()
                : items(lab, results, item.map(List::of).orElseGet(lab.exercise()::items));
    }

    /**
     * @param results what came of the bonus checks, in the catalogue's order
     * @return a report for each item of the bonus
     */
    public static List<ItemReport> bonus(Lab lab, List<CheckResult> results) {
        return items(lab, results, lab.bonusItems());
    }

    /**
     * The same report with the points that its outcomes are worth now: whoever changes the marking grades nothing anew.
     */
    public static GradeReport scoredAnew(GradeReport report) {
        Lab lab = report.lab();
        return report.with(scoredAnew(lab, report.items()), scoredAnew(lab, report.bonusItems()))
                .withGuarantees(toldBy(lab, report.guarantees()))
                .withAdvice();
    }

    private static List<ItemReport> scoredAnew(Lab lab, List<ItemReport> items) {
        return items.stream()
                .filter(item -> !lab.terms().drops(item.item().id()))
                .map(item -> item(
                        lab,
                        lab.item(item.item().id()).orElse(item.item()),
                        Stream.concat(item.checks().stream(), item.dropped().stream())
                                .map(check -> check.toldBy(lab))
                                .toList()))
                .toList();
    }

    private static List<CheckReport> toldBy(Lab lab, List<CheckReport> checks) {
        return checks.stream()
                .filter(check -> !lab.terms().dropsCheck(check.id()) && !runsWithDroppedTask(lab, check))
                .map(check -> check.toldBy(lab))
                .toList();
    }

    /** What came of the guarantees among those results. A report gives their figures; {@code replay} draws the run. */
    static List<CheckReport> guarantees(List<CheckResult> results) {
        return ofItem(results, Item.GUARANTEES).stream()
                .map(CheckReport::withoutDiagram)
                .toList();
    }

    /** The reports of those tasks. */
    public static List<ItemReport> items(Lab lab, List<CheckResult> results, List<Item> items) {
        return items.stream()
                .map(item -> item(lab, item, ofItem(results, item)))
                .toList();
    }

    private static List<CheckReport> ofItem(List<CheckResult> results, Item item) {
        return results.stream()
                .filter(result -> result.check().item().equals(item))
                .map(CheckReport::of)
                .toList();
    }

    /** The better of the task's scores with and without its dropped checks, so that dropping a check harms nobody. */
    static ItemReport item(Lab lab, Item item, List<CheckReport> checks) {
        Predicate<CheckReport> isDropped =
                check -> lab.terms().dropsCheck(check.id()) || check.failsBesideItsPurpose(lab);
        ItemReport without =
                scored(lab, item, checks.stream().filter(isDropped.negate()).toList());
        ItemReport with = scored(lab, item, checks);
        ItemReport better = with.points().compareTo(without.points()) > 0 ? with : without;
        return new ItemReport(
                item,
                better.points(),
                better.checks().stream().filter(isDropped.negate()).toList(),
                checks.stream().filter(isDropped).toList(),
                List.of());
    }

    private static ItemReport scored(Lab lab, Item item, List<CheckReport> checks) {
        return lab.marking() != Marking.ESSENTIAL || checks.stream().noneMatch(CheckReport::essential)
                ? byRules(lab, item, checks)
                : byEssentialChecks(item, checks);
    }

    private static ItemReport byEssentialChecks(Item item, List<CheckReport> checks) {
        boolean earned = checks.stream().filter(CheckReport::essential).allMatch(CheckReport::passed);
        return new ItemReport(
                item,
                earned ? Points.of(item.points()) : Points.ZERO,
                checks.stream().map(check -> check.withWorth(Optional.empty())).toList());
    }

    private static ItemReport byRules(Lab lab, Item item, List<CheckReport> checks) {
        CheckWeights weights = lab.weights();
        ToDoubleFunction<CheckReport> weight =
                check -> check.rules().isEmpty() ? weights.of(check.id()).doubleValue() : 0;
        List<CheckReport> sharing = checks.stream()
                .filter(check -> !lab.marksByPage(item) || !check.essential() && !lab.onlySeeksSymptom(check.id()))
                .toList();
        double shares = count(sharing, CheckReport::rules)
                + sharing.stream().mapToDouble(weight).sum();
        double lost = count(sharing, CheckReport::broken)
                + sharing.stream()
                        .mapToDouble(check -> weight.applyAsDouble(check) * lostPart(check, weights))
                        .sum();
        double shared =
                item.points().doubleValue() * (checks.stream().anyMatch(CheckReport::essential) ? 1 - QUARTER : 1);

        Points points = Points.of(item.points());
        boolean allOrNothing = shares == 0;
        if (checks.isEmpty()
                || checks.stream().anyMatch(check -> !check.passed() && (check.essential() || allOrNothing))) {
            points = Points.ZERO;
        } else if (lost > 0 && item.hasPoints()) {
            points = new Points(Math.min(
                    rounded(item.points().doubleValue() - shared * lost / shares)
                            .tenths(),
                    points.tenths() - 1));
        }

        boolean isWeighted = checks.stream()
                        .map(check -> weights.of(check.id()).doubleValue())
                        .distinct()
                        .count()
                > 1;
        return new ItemReport(
                item,
                points,
                checks.stream()
                        .map(check -> check.withWorth(
                                isWeighted && check.rules().isEmpty() && !check.essential()
                                        ? Optional.of(rounded(shared * weight.applyAsDouble(check) / shares))
                                        : Optional.empty()))
                        .toList());
    }

    private static double lostPart(CheckReport check, CheckWeights weights) {
        return check.passed()
                ? 0
                : 1
                        - weights.rows(check.id())
                                .map(rows -> (double) check.earningRows() / rows)
                                .orElse(0.0);
    }

    private static Points rounded(double points) {
        return Points.of(BigDecimal.valueOf(points + ROUNDING_SLACK));
    }

    private static int count(List<CheckReport> checks, Function<CheckReport, List<Rule>> which) {
        return (int) checks.stream()
                .flatMap(check -> which.apply(check).stream())
                .distinct()
                .count();
    }

    private static boolean runsWithDroppedTask(Lab lab, CheckReport check) {
        return check.isGuarantee() && lab.runsWithDroppedTask(check.id());
    }
}
