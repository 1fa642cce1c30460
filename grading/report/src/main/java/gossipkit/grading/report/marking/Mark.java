package gossipkit.grading.report.marking;

import gossipkit.grading.core.result.Points;
import java.util.List;

/**
 * A learner's final mark, as {@link MarkingScheme} computes it.
 *
 * @param score the kit's score, out of 100; if the mark has several parts, the score of the code
 * @param points the final mark, out of 100
 * @param passed whether the learner passes
 * @param remark a one-line explanation of the mark
 * @param account the lines of the calculation, for the learner's report; empty if the mark is just the score
 * @param rule what the score counts as
 * @param adjusted whether other parts, lateness or the instructor's entries have gone into the mark
 */
public record Mark(
        Points score, Points points, boolean passed, String remark, List<String> account, Rule rule, boolean adjusted) {

    /** How the first line of an account begins. */
    public static final String HEADLINE = "final mark: ";

    /** What a score counts as in the mark. */
    public enum Rule {
        /** It counts in full. */
        NONE,
        /** It does not pass, and the limit has lowered it. */
        LIMIT,
        /** The work is the untouched starter, which counts as 0. */
        STARTER
    }

    /** Makes one line of the remark. */
    public Mark {
        remark = remark.replaceAll("\\s+", " ").strip();
    }

    /** The first line of an account. */
    static String headline(Points points, boolean passed) {
        return HEADLINE + points + " of 100, " + (passed ? "passed" : "not passed");
    }
}
