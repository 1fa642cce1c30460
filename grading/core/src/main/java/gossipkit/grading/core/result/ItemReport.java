package gossipkit.grading.core.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import gossipkit.grading.core.lab.Item;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One item of the rubric in a report.
 *
 * @param item which item
 * @param points what it earned
 * @param checks its checks, in the catalogue's order
 * @param dropped its checks that the course drops, or that {@linkplain CheckReport#failsBesideItsPurpose fail beside
 *     their purpose}. They are not shown, and count only if that gives more points
 * @param advice the ids of its failed checks that cost nothing, under {@code rules: false}
 */
public record ItemReport(
        Item item,
        Points points,
        List<CheckReport> checks,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CheckReport> dropped,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> advice) {

    /** A task of which no check is dropped. */
    public ItemReport(Item item, Points points, List<CheckReport> checks) {
        this(item, points, checks, List.of(), List.of());
    }

    /** Whether it earned all that it is worth, and no failure is left but advice. */
    public boolean isFull() {
        return hasAllPoints() && failures().stream().allMatch(this::isAdvice);
    }

    boolean hasAllPoints() {
        return points.equals(Points.of(item.points()));
    }

    /** Whether that check of this task has failed at no cost. */
    public boolean isAdvice(CheckReport check) {
        return advice.contains(check.id());
    }

    /** This task with only the chosen checks. The points stay. */
    public ItemReport only(Predicate<CheckReport> chosen) {
        return new ItemReport(item, points, checks.stream().filter(chosen).toList(), dropped, advice);
    }

    /** The failures that cost nothing. A check that stops at a TODO or did not run gives no advice. */
    public List<CheckReport> writtenAdvice() {
        return failures().stream()
                .filter(check -> isAdvice(check) && !check.isUnwritten() && !check.didNotRun())
                .toList();
    }

    /** Applies the change to each check of this task. The points stay. */
    ItemReport withEachCheck(UnaryOperator<CheckReport> change) {
        return new ItemReport(item, points, checks.stream().map(change).toList(), dropped, advice);
    }

    /** Those that did not pass. */
    public List<CheckReport> failures() {
        return checks.stream().filter(check -> !check.passed()).toList();
    }

    /** The same of several items, in their order. */
    public static List<CheckReport> failures(List<ItemReport> items) {
        return items.stream().flatMap(item -> item.failures().stream()).toList();
    }

    /** Those that did not stop at a TODO, in the order of {@link FailureGroup}. */
    public List<CheckReport> writtenFailures() {
        return FailureGroup.checksOf(FailureGroup.of(List.of(this)));
    }

    /** How many checks failed, in words; empty if none did. */
    public String remark() {
        String none = item.hasPoints() ? "no checks" : "only your instructor has its checks";
        if (isFull() && !advice.isEmpty()) {
            return "done, with advice";
        }
        return checks.isEmpty() ? none : remark(checks);
    }

    /** The same of any checks. Those that stop at a TODO have not failed: they wait. */
    public static String remark(List<CheckReport> checks) {
        long notRun = checks.stream().filter(CheckReport::didNotRun).count();
        String others = remarkOnRun(checks, notRun);
        if (notRun == 0) {
            return others;
        }
        if (notRun == checks.size()) {
            return "not run";
        }
        return (others.isEmpty() ? notRun + " of " + checks.size() + " checks" : others + ", " + notRun) + " not run";
    }

    private static String remarkOnRun(List<CheckReport> checks, long notRun) {
        int all = checks.size();
        long waiting = checks.stream().filter(CheckReport::isUnwritten).count();
        long failed = checks.stream().filter(check -> !check.passed()).count() - waiting - notRun;
        if (waiting == all) {
            return "not written yet";
        }
        if (failed == all) {
            return all == 1 ? "its one check failed" : "all " + all + " checks failed";
        }
        String wait = waiting == 1 ? " waits for a TODO" : " wait for a TODO";
        if (failed == 0) {
            return waiting == 0 ? "" : waiting + " of " + all + " checks" + wait;
        }
        List<CheckReport> essentials =
                checks.stream().filter(CheckReport::essential).toList();
        boolean essential = (essentials.size() == 1 || essentials.size() < all)
                && essentials.stream().anyMatch(check -> check.isViolated() || check.hitLimit());
        String including = essentials.size() == 1 ? ", including the essential one" : ", including an essential one";
        String more = essential ? including : waiting == 0 ? "" : ", " + waiting + wait;
        return failed + " of " + all + " checks failed" + more;
    }

    /** The essential check for which it scores 0, if there is one. */
    public Optional<CheckReport> failedEssential() {
        return failures().stream().filter(CheckReport::essential).findFirst();
    }
}
