package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.InputRow;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The roster's column for the marks.
 *
 * @param index counted from 0; after the last column if this one is new
 * @param key the column's id in the record of exported marks
 * @param maximum what the assignment is worth, if the roster says so
 * @param decimals the number of decimals to which the platform rounds exported marks
 * @param scale the pass/fail scale, if the column takes no points
 */
public record MarkColumn(
        int index, String name, String key, Optional<BigDecimal> maximum, int decimals, Optional<PassScale> scale) {

    private static final int DECIMALS_MIN = 2;

    MarkColumn(int index, String name, String key, Optional<BigDecimal> maximum) {
        this(index, name, key, maximum, DECIMALS_MIN, Optional.empty());
    }

    static BigDecimal maximumIn(InputRow row, int column) {
        if (row.cell(column).isEmpty() || row.number(column).signum() <= 0) {
            throw row.wrong(
                    column,
                    "cannot be the maximum: give the assignment more than 0 points, and download the file again");
        }
        return row.number(column).stripTrailingZeros();
    }

    public String cell(Points points, boolean passed) {
        return scale.map(items -> items.item(passed))
                .orElseGet(() -> scaledToMaximum(points).toPlainString());
    }

    /** Whether a cell of the roster equals a mark that the kit wrote, allowing for the platform's rounding. */
    public boolean shows(String cell, String written) {
        Optional<BigDecimal> shown = CellNumbers.parse(cell);
        Optional<BigDecimal> exact = CellNumbers.parse(written);
        if (scale.isPresent() || shown.isEmpty() || exact.isEmpty()) {
            return cell.equals(written);
        }
        int places = Math.max(decimals, shown.get().scale());
        return shown.get().compareTo(exact.get().setScale(places, RoundingMode.HALF_UP)) == 0;
    }

    private BigDecimal scaledToMaximum(Points points) {
        BigDecimal percent = BigDecimal.valueOf(points.tenths(), 1);
        return maximum.map(worth -> worth.multiply(percent)
                        .movePointLeft(2)
                        .setScale(Math.max(DECIMALS_MIN, worth.scale()), RoundingMode.HALF_UP))
                .orElse(percent);
    }

    @Override
    public String toString() {
        return "column \"" + name + "\", "
                + scale.map(items -> "as " + items)
                        .orElse("out of "
                                + maximum.map(BigDecimal::toPlainString).orElse("100"));
    }
}
