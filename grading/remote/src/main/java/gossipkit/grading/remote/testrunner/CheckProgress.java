package gossipkit.grading.remote.testrunner;

import java.util.Optional;

/**
 * A check has its turn, or has ended. It may have several turns: JUnit 4 runs all methods for one row, then for the next.
 *
 * @param index its place in the list of requests
 * @param answer empty when a turn begins
 * @param slowCall present if the turn goes on, and has spent the most time there
 */
public record CheckProgress(int index, Optional<CheckAnswer> answer, Optional<SlowCall> slowCall) {
    CheckProgress(int index, Optional<CheckAnswer> answer) {
        this(index, answer, Optional.empty());
    }

    /** A call with the line that it runs, and the test's line. Each is empty if the stack has no such frame. */
    public record SlowCall(String call, String testPlace) {

        /** Says that a timeout is used up. A process with the optimising compiler may still keep it. */
        public static final SlowCall OVERDUE = new SlowCall("", "its timeout");
    }
}
