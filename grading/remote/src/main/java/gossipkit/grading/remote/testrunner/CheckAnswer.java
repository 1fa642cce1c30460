package gossipkit.grading.remote.testrunner;

import java.util.List;
import java.util.Optional;

/**
 * The result of a {@link CheckRequest}. Its texts may come from the submission.
 *
 * @param probes the coverage of the run, as the bytes of a bit set
 */
public record CheckAnswer(Ending ending, Rows rows, Usage usage, byte[] printed, byte[] probes, Trace trace) {

    public static CheckAnswer of(Kind kind, String message) {
        return of(Ending.of(kind, message, TestPlace.NONE));
    }

    public static CheckAnswer of(Ending ending) {
        return new CheckAnswer(ending, new Rows(0, 0), new Usage(0, 0, 0, 0), new byte[0], new byte[0], Trace.NONE);
    }

    public enum Kind {
        PASSED,
        SKIPPED,
        FAILED,
        CRASHED,
        NOT_COMPILED,
        ENDLESS,
        FORBIDDEN,
        /** The grader killed the test's process, or abandoned its thread. */
        HUNG,
        /** The test's process ended unexpectedly. */
        DIED,
        /** Earlier tests have used up the time of the task, or were stopped in the same loop. */
        NOT_RUN;

        /** Whether the test ran to a wrong result or an exception. */
        public boolean isFailure() {
            return this == FAILED || this == CRASHED;
        }

        /** Whether the test was cut off, and so has not cleaned up for the next one. */
        public boolean isCutOff() {
            return this == ENDLESS || this == HUNG || this == DIED || this == NOT_RUN;
        }
    }

    /**
     * How a test ended, with the details of its failure.
     *
     * @param file the file of the submission that threw, or empty
     * @param exception the simple name of what the submission threw
     * @param copy the exception as {@code ThrownCopy} encodes it; present only if it names a rule or a guarantee
     * @param difference where the texts differ, if the test has compared two
     */
    public record Ending(
            Kind kind,
            String message,
            TestPlace testPlace,
            String file,
            int line,
            Optional<String> exception,
            Optional<byte[]> copy,
            Optional<TextDifference> difference) {
        /** An ending without a line of the submission. */
        public static Ending of(Kind kind, String message, TestPlace testPlace) {
            return new Ending(kind, message, testPlace, "", 0, Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /** The line of a test as stack traces write it, and the case if it has several. Each may be empty. */
    public record TestPlace(String line, String testCase) {
        public static final TestPlace NONE = new TestPlace("", "");

        public String text() {
            return line + (testCase.isEmpty() ? "" : ", in the case " + testCase);
        }
    }

    /**
     * The calls of one case (row or try) of a traced test.
     *
     * @param before how many calls the test's earlier cases have made
     * @param lines the last calls, with arguments and results; none if other threads made calls too
     */
    public record Trace(int before, int calls, List<String> lines) {
        public static final Trace NONE = new Trace(0, 0, List.of());
        public static final int LINES_MAX = 500;
        static final int LINE_CHARS_MAX = 800;
    }

    /** How many cases of the test have ended, and how many of them have passed. A test without rows is one case. */
    public record Rows(int ended, int passed) {}

    /** The submission's steps and calls: in total, in its longest call, and in the row or try with the most calls. */
    public record Usage(long steps, long stepsOfCallMax, long calls, long callsOfCaseMax) {}
}
