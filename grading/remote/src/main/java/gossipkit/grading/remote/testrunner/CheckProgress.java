package gossipkit.grading.remote.testrunner;

import java.util.Optional;

/**
 * A message from the test process to the grader about one check. A turn is a stretch of time in which one check runs. A
 * check may have several turns, since JUnit 4 runs all methods for one row, then for the next.
 *
 * @param index the check's place in the list of requests
 * @param answer present when the check has ended; a message with neither this nor a slow call begins a turn
 * @param slowCall present during a long turn: the call in which it has spent the most time
 */
public record CheckProgress(int index, Optional<CheckAnswer> answer, Optional<SlowCall> slowCall) {
    CheckProgress(int index, Optional<CheckAnswer> answer) {
        this(index, answer, Optional.empty());
    }

    /** A call with the line that it runs, and the test's line. Each is empty if the stack has no such frame. */
    public record SlowCall(String call, String testPlace) {

        /** Not a call, but the signal that a timeout has expired. The grader may retry with the optimising JIT. */
        public static final SlowCall OVERDUE = new SlowCall("", "its timeout");
    }
}
