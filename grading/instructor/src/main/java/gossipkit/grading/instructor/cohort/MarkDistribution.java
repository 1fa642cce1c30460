package gossipkit.grading.instructor.cohort;

import gossipkit.grading.gradebook.export.MarkRow;
import gossipkit.grading.gradebook.export.MarkScale;
import gossipkit.grading.gradebook.export.MarkSheet;
import java.math.BigDecimal;
import java.util.List;

/** How the final marks lie, on the upload's scale. Learners without a mark are left out. */
public record MarkDistribution(Scores marks, MarkScale scale) {

    public static MarkDistribution of(MarkSheet sheet) {
        List<MarkRow> marked =
                sheet.rows().stream().filter(row -> row.mark().isPresent()).toList();
        return new MarkDistribution(
                Scores.of(
                        marked, row -> row.mark().orElseThrow().points(), row -> row.result() == MarkRow.Result.PASSED),
                sheet.scale());
    }

    /** Requires that somebody has a mark. */
    public Spread spread() {
        return marks.spread().orElseThrow().scaled(scale::of);
    }

    /** The lowest mark of that bin. */
    public String from(Scores.Bin bin) {
        return scale.of(BigDecimal.valueOf(bin.from())).stripTrailingZeros().toPlainString();
    }
}
