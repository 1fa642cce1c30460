package gossipkit.grading.core.imported;

import java.util.Locale;

/** The role of a file in an imported lab's project, which decides whether learners get it and how it is graded. */
public enum FileRole {
    /** A part of the reference, which a submission replaces. */
    LEARNER,
    /** Handed out. The grader uses its own copy. */
    GIVEN,
    /** A visible test, or a file that visible tests need. */
    TESTS,
    /** A hidden test, or a file that only hidden tests need. */
    PRIVATE,
    /** Neither compiled nor handed out. */
    UNUSED;

    /** The role's key in lab.yaml. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
