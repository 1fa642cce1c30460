package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.remote.testrunner.TestProtocol;
import gossipkit.grading.remote.wire.Decoder;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * What came of one run of a test.
 *
 * @param outcome {@code CRASHED} if the test ended its process
 * @param trapped whether it has reached code that is forbidden or did not compile; it then counts as not run
 * @param message why, if it did not pass: the words of the test's author
 * @param file the source file in which it ended; empty if that is not known
 * @param line the line in it, or 0
 * @param failedRows the failed rows of a parameterised, repeated or dynamic test, by id; the outcome ignores them
 */
public record TestResult(
        Outcome outcome, boolean trapped, String message, String file, int line, Map<String, TestResult> failedRows) {

    /** One that has no place in the sources. */
    public TestResult(Outcome outcome, String message) {
        this(outcome, false, message, "", 0, Map.of());
    }

    /** Whether it neither passed nor failed, since it broke a limit or ended its process. */
    public boolean wasStopped() {
        return outcome == Outcome.TIMED_OUT || outcome == Outcome.CRASHED;
    }

    /** Whether it has failed, or met a trap or a counted limit. Limits of time or memory differ between machines. */
    public boolean detects() {
        return trapped
                || outcome == Outcome.FAILED
                || outcome == Outcome.TIMED_OUT && message.equals(TestProtocol.TOO_MANY_STEPS);
    }

    /** The result if all rows count but these. */
    public TestResult ignoring(Set<String> rows) {
        return failedRows.keySet().stream()
                .filter(id -> !rows.contains(id) && !trapped && !wasStopped())
                .map(failedRows::get)
                .findFirst()
                .orElse(this);
    }

    /** The ids of the failed rows, or an empty id if the test has failed as a whole. */
    public Set<String> failures() {
        return outcome == Outcome.FAILED ? Set.of("") : failedRows.keySet();
    }

    /** Decodes the rest of an answer to {@link TestProtocol#RUN}. */
    static TestResult read(int kind, Decoder answer) throws IOException {
        Map<String, TestResult> rows = new LinkedHashMap<>();
        TestResult result = read(kind, answer, rows);
        while (answer.hasMore()) {
            rows.put(answer.text(), read(answer.u8(), answer, Map.of()));
        }
        return result;
    }

    private static TestResult read(int kind, Decoder answer, Map<String, TestResult> rows) throws IOException {
        return new TestResult(
                outcome(kind), kind == TestProtocol.TRAPPED, answer.text(), answer.text(), answer.i32(), rows);
    }

    private static Outcome outcome(int kind) throws IOException {
        return switch (kind) {
            case TestProtocol.PASSED -> Outcome.PASSED;
            case TestProtocol.STOPPED -> Outcome.TIMED_OUT;
            case TestProtocol.FAILED -> Outcome.FAILED;
            case TestProtocol.NOT_RUN, TestProtocol.TRAPPED -> Outcome.NOT_RUN;
            default -> throw new IOException("no kind of outcome");
        };
    }
}
