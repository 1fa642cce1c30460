package gossipkit.grading.report.marking;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.Feedback;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A learner's final mark, as {@link MarkingScheme} computes it.
 *
 * @param score the kit's score, out of 100; if the mark has several parts, the score of the code
 * @param points the final mark, out of 100
 * @param passed whether the learner passes
 * @param remark a one-line explanation of the mark
 * @param account the lines of the calculation, for the learner's report; empty if the mark is just the score
 * @param capped whether the course's {@code maxIfNotPassed} has lowered the mark
 */
public record Mark(Points score, Points points, boolean passed, String remark, List<String> account, boolean capped) {

    /** A pass outranks any number of points. */
    public static final Comparator<Mark> WORST_FIRST =
            Comparator.comparing(Mark::passed).thenComparing(Mark::points);

    /** Makes one line of the remark. */
    public Mark {
        remark = remark.replaceAll("\\s+", " ").strip();
    }

    /** The first line of an account. */
    static String headline(Points points, boolean passed) {
        return Feedback.FINAL_MARK + points + " of 100, " + (passed ? "passed" : "not passed");
    }

    public boolean failsDespite(int passMark) {
        return !passed && !capped && points.compareTo(Points.of(passMark)) >= 0;
    }

    /** Whether this has more points, and loses no pass. A missing mark counts as 0. */
    public boolean exceeds(Optional<Mark> other) {
        return points.compareTo(other.map(Mark::points).orElse(Points.ZERO)) > 0
                && (passed || other.filter(Mark::passed).isEmpty());
    }

    /** Adds a note that this mark is for an earlier version than the code in the learner's report. */
    public Mark ofEarlierCode() {
        List<String> sum = new ArrayList<>(account.isEmpty() ? List.of(headline(points, passed)) : account);
        sum.add("this mark is for your earlier code, which gets more than the code in the report");
        return new Mark(score, points, passed, String.join("; ", sum), List.copyOf(sum), capped);
    }
}
