package gossipkit.grading.report.text;

import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The items with their points, a line each. */
public final class ItemTable {

    private static final int CELLS = 10;
    private static final int COLUMNS_WITH_BARS_MIN = 110;

    private final Paint paint;

    /** @param paint colours or none */
    public ItemTable(Paint paint) {
        this.paint = paint;
    }

    /** The lines, each ended by {@code \n}. */
    public String lines(List<ItemReport> items) {
        return lines(items, item -> "");
    }

    /** The same with a note before what is said of an item's checks. */
    public String lines(List<ItemReport> items, Function<ItemReport, String> note) {
        int width =
                items.stream().mapToInt(item -> item.item().id().length()).max().orElse(0);
        StringBuilder text = new StringBuilder();
        items.forEach(item -> text.append(line(item, width, note.apply(item))).append('\n'));
        return text.toString();
    }

    private String line(ItemReport report, int width, String note) {
        String name = String.format(
                Locale.ROOT,
                "  %-" + width + "s  %-6s  ",
                report.item().id(),
                report.item().category());
        String points = String.format(
                Locale.ROOT, "%5s / %2s", report.points(), report.item().points());
        if (paint.columns() < COLUMNS_WITH_BARS_MIN) {
            return (name.substring(0, width + 3) + points + "  "
                            + remark(report)
                                    .replaceFirst(
                                            " checks failed, including (\\w+ essential one)[\\w, ]*",
                                            " failed, including $1"))
                    .stripTrailing();
        }
        return (name + bar(report) + "  " + points + "   " + paint.weak(note) + remark(report)).stripTrailing();
    }

    private String bar(ItemReport report) {
        int filled = report.points().tenths()
                * CELLS
                / Math.max(1, Points.of(report.item().points()).tenths());
        return "[" + paint.good("#".repeat(filled)) + paint.weak(".".repeat(CELLS - filled)) + "]";
    }

    private String remark(ItemReport report) {
        return report.checks().isEmpty() || report.isFull() ? paint.weak(report.remark()) : paint.bad(report.remark());
    }
}
