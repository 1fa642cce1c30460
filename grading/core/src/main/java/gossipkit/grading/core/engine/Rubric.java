package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The marking table. Without its essential check an item is worth nothing. With it, it is worth a quarter of its
 * points, and each of its rules that no failed check blames earns an equal share of the rest. Full points are for items
 * of which every check passes, and only for these. A check that names no rule counts as a rule of its own. An item
 * without an essential check, as in an imported lab, has no such quarter.
 */
public final class Rubric {

    private static final int QUARTERS = 4;

    private Rubric() {}

    /**
     * @param results what came of the checks, in the catalogue's order
     * @param item only that item, or all of the exercise itself
     * @return a report for each item asked for, also for one without checks
     */
    public static List<ItemReport> items(Lab lab, List<CheckResult> results, Optional<Item> item) {
        return item.equals(Optional.of(Item.GUARANTEES))
                ? List.of()
                : items(results, item.map(List::of).orElseGet(lab.exercise()::items));
    }

    /**
     * @param results what came of the bonus checks, in the catalogue's order
     * @return a report for each item of the bonus
     */
    public static List<ItemReport> bonus(Lab lab, List<CheckResult> results) {
        return items(results, lab.bonusItems());
    }

    /**
     * The same report with the points that its outcomes are worth now: whoever changes the marking grades nothing anew.
     */
    public static GradeReport scoredAnew(GradeReport report) {
        Lab lab = report.lab();
        return report.with(scoredAnew(lab, report.items()), scoredAnew(lab, report.bonusItems()))
                .withGuarantees(toldBy(lab, report.guarantees()));
    }

    private static List<ItemReport> scoredAnew(Lab lab, List<ItemReport> items) {
        return items.stream()
                .filter(item -> !lab.terms().drops(item.item().id()))
                .map(item -> item(lab.item(item.item().id()).orElse(item.item()), toldBy(lab, item.checks())))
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

    private static List<ItemReport> items(List<CheckResult> results, List<Item> items) {
        return items.stream().map(item -> item(item, ofItem(results, item))).toList();
    }

    private static List<CheckReport> ofItem(List<CheckResult> results, Item item) {
        return results.stream()
                .filter(result -> result.check().item().equals(item))
                .map(CheckReport::of)
                .toList();
    }

    private static ItemReport item(Item item, List<CheckReport> checks) {
        return new ItemReport(item, points(Points.of(item.points()), checks), checks);
    }

    private static Points points(Points full, List<CheckReport> checks) {
        if (!checks.stream().filter(CheckReport::essential).allMatch(CheckReport::passed) || checks.isEmpty()) {
            return Points.ZERO;
        }
        if (checks.stream().allMatch(CheckReport::passed)) {
            return full;
        }
        List<CheckReport> withoutRules =
                checks.stream().filter(check -> check.rules().isEmpty()).toList();
        int shares = count(checks, CheckReport::rules) + withoutRules.size();
        int kept = shares
                - count(checks, CheckReport::broken)
                - (int) withoutRules.stream().filter(check -> !check.passed()).count();
        boolean hasEssential = checks.stream().anyMatch(CheckReport::essential);
        int earned = hasEssential ? shares + (QUARTERS - 1) * kept : QUARTERS * kept;
        int possible = QUARTERS * shares;
        int halfUp = (2 * full.tenths() * earned + possible) / (2 * possible);
        return new Points(Math.min(halfUp, full.tenths() - 1));
    }

    private static int count(List<CheckReport> checks, Function<CheckReport, List<Rule>> which) {
        return (int) checks.stream()
                .flatMap(check -> which.apply(check).stream())
                .distinct()
                .count();
    }

    private static boolean runsWithDroppedTask(Lab lab, CheckReport check) {
        return check.isGuarantee()
                && Labs.whole(lab.id())
                        .laterTask(check.id())
                        .map(Item::id)
                        .filter(lab.terms()::drops)
                        .isPresent();
    }
}
