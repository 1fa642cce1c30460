package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.result.Outcome;

/**
 * What came of one run of a test.
 *
 * @param outcome {@code CRASHED} if the test ended its process
 * @param trapped whether it has reached code that is forbidden or did not compile; it then counts as not run
 * @param message why, if it did not pass: the words of the test's author
 * @param file the source file in which it ended; empty if that is not known
 * @param line the line in it, or 0
 */
public record TestResult(Outcome outcome, boolean trapped, String message, String file, int line) {

    /** One that has no place in the sources. */
    public TestResult(Outcome outcome, String message) {
        this(outcome, false, message, "", 0);
    }

    /** Whether it neither passed nor failed, since it broke a limit or ended its process. */
    public boolean wasStopped() {
        return outcome == Outcome.TIMED_OUT || outcome == Outcome.CRASHED;
    }
}
