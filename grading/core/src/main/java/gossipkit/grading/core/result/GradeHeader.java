package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.lab.Lab;
import java.util.OptionalLong;

/**
 * The header of a grade's report: what was graded, and under which conditions.
 *
 * @param kit the kit's version
 * @param seed the random seed; empty if it is hidden
 * @param isolation where the subject ran
 */
public record GradeHeader(String kit, Lab lab, String subject, OptionalLong seed, Isolation isolation) {

    public GradeHeader {
        subject = Harmless.line(subject, Harmless.CHARS_MAX);
    }

    public String seedText() {
        return seed.isPresent() ? "seed " + seed.getAsLong() : "hidden seed";
    }

    GradeHeader withoutSeed() {
        return new GradeHeader(kit, lab, subject, OptionalLong.empty(), isolation);
    }
}
