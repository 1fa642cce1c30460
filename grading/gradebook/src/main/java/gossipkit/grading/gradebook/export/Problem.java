package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;

/**
 * Something that a person has to look at.
 *
 * @param name of a learner or a submission
 * @param reason in a line
 */
public record Problem(String name, String reason) {

    /** Makes the text safe to print. */
    public Problem {
        name = Harmless.line(name, Harmless.CHARS_MAX);
        reason = Harmless.line(reason, Harmless.CHARS_MAX);
    }

    @Override
    public String toString() {
        return name + ": " + reason;
    }
}
