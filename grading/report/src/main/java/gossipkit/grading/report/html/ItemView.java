package gossipkit.grading.report.html;

import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;

/**
 * One item on the page.
 *
 * @param item what to tell
 * @param page of which it is a part
 * @param firstFailure the failure at the top of the page
 */
public record ItemView(ItemReport item, ReportPage page, Optional<FailureGroup> firstFailure) {

    /** Whether the task is unfolded when the page opens. */
    public boolean open() {
        return firstFailure.filter(group -> group.item().equals(item)).isPresent();
    }

    /** Whether the top of the page already shows the failure of that check. */
    public boolean isShownAbove(CheckReport check) {
        return firstFailure
                .filter(group -> group.first().id().equals(check.id()))
                .isPresent();
    }

    /** As links name it. */
    public String anchor() {
        return "item-" + item.item().id();
    }

    /** What it is worth, in tenths of points. */
    public int tenthsMax() {
        return Points.of(item.item().points()).tenths();
    }

    /** Full, something, or nothing. */
    public Tone tone() {
        return item.isFull() ? Tone.GOOD : item.points().equals(Points.ZERO) ? Tone.BAD : Tone.WARN;
    }

    /** How many checks failed, in words. */
    public String remark() {
        return item.remark().isEmpty() ? "all passed" : item.remark();
    }

    /** The names of those that stop at a TODO. */
    public List<String> unwritten() {
        return item.failures().stream()
                .filter(CheckReport::isUnwritten)
                .map(CheckReport::inWords)
                .toList();
    }

    /** The names of those that passed. */
    public List<String> passed() {
        return item.checks().stream()
                .filter(CheckReport::passed)
                .map(CheckReport::inWords)
                .toList();
    }
}
