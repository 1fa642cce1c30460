package gossipkit.grading.core.imported;

import java.util.Locale;

/** Who gets a file of the teacher's project. */
public enum Role {
    /** A part of the reference, which a submission replaces. */
    LEARNER,
    /** Handed out. The grader uses its own copy. */
    GIVEN,
    /** A visible test, or what it needs. */
    TESTS,
    /** A hidden test, or what only hidden tests need. */
    PRIVATE,
    /** Neither compiled nor handed out. */
    UNUSED;

    /** Its key in {@code lab.yaml}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
