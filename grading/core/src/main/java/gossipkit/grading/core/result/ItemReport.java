package gossipkit.grading.core.result;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.lab.Item;
import java.util.Comparator;
import java.util.List;

/**
 * One item of the rubric in a report.
 *
 * @param item which item
 * @param points what it earned
 * @param checks its checks, in the catalogue's order
 */
public record ItemReport(Item item, Points points, List<CheckReport> checks) {

    private static final Comparator<CheckReport> PLAINEST_FIRST = Comparator.comparing(
                    (CheckReport check) -> !check.essential())
            .thenComparing(check -> check.diagram().isEmpty())
            .thenComparing(check -> !check.alone())
            .thenComparing(check -> check.diagram().map(Diagram::rowsInAll).orElse(0));

    /** Whether it earned all that it is worth. */
    public boolean isFull() {
        return points.equals(Points.of(item.points()));
    }

    /** Those that did not pass. */
    public List<CheckReport> failures() {
        return checks.stream().filter(check -> !check.passed()).toList();
    }

    /** The same of several items, in their order. */
    public static List<CheckReport> failures(List<ItemReport> items) {
        return items.stream().flatMap(item -> item.failures().stream()).toList();
    }

    /**
     * Those that did not stop at a TODO, the plainest first: the essential check, then the one with the shortest run,
     * of one member before those of whole clusters. The less there is to understand, the nearer it is to the mistake.
     */
    public List<CheckReport> writtenFailures() {
        return failures().stream()
                .filter(check -> !check.isUnwritten())
                .sorted(PLAINEST_FIRST)
                .toList();
    }

    /** Whether it failed by itself, and does not only wait for TODOs of other tasks. */
    public boolean hasOwnFailure() {
        return failures().stream()
                .anyMatch(check -> check.todo().map(todo -> todo.isOf(item)).orElse(true));
    }

    /**
     * In the order in which their failures are worth reading: what cost most comes first. But as long as something is
     * not written yet, the tasks keep their order: those that are not begun cost most, and nothing is wrong with them.
     */
    public static List<ItemReport> worstFirst(List<ItemReport> items) {
        boolean finished = failures(items).stream().noneMatch(CheckReport::isUnwritten);
        return finished
                ? items.stream()
                        .sorted(Comparator.comparing(ItemReport::lost).reversed())
                        .toList()
                : items;
    }

    private Points lost() {
        return Points.of(item.points()).minus(points);
    }

    /** How many checks failed, in words; empty if none did. */
    public String remark() {
        return checks.isEmpty() ? "no checks" : remark(checks);
    }

    /** The same of any checks. Those that stop at a TODO have not failed: they wait. */
    public static String remark(List<CheckReport> checks) {
        int all = checks.size();
        long waiting = checks.stream().filter(CheckReport::isUnwritten).count();
        long failed = checks.stream().filter(check -> !check.passed()).count() - waiting;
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
        boolean essential = essentials.size() == 1
                && !essentials.get(0).passed()
                && !essentials.get(0).isUnwritten();
        String more = essential ? ", including the essential one" : waiting == 0 ? "" : ", " + waiting + wait;
        return failed + " of " + all + " checks failed" + more;
    }
}
