package gossipkit.grading.gradebook.export;

import gossipkit.grading.gradebook.platform.MarkColumn;
import java.math.BigDecimal;

/**
 * The scale of the upload's marks.
 *
 * @param maximum the full mark; 100 if the upload has no other
 * @param isPassFail whether the upload has one of two words in place of a number
 */
public record MarkScale(BigDecimal maximum, boolean isPassFail) {

    public static final MarkScale PERCENT = new MarkScale(BigDecimal.valueOf(100), false);

    static MarkScale of(MarkColumn column) {
        return column.scale().isPresent()
                ? new MarkScale(PERCENT.maximum, true)
                : new MarkScale(column.maximum().orElse(PERCENT.maximum), false);
    }

    /** A figure out of 100, on this scale. */
    public BigDecimal of(BigDecimal percent) {
        return percent.multiply(maximum).movePointLeft(2);
    }

    /** {@code out of 20}. */
    public String outOf() {
        return "out of " + maximum.toPlainString();
    }
}
