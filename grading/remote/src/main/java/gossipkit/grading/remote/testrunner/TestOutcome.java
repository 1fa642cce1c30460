package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Encoder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** What came of all runs of one test method: it passed if all did, and if there was one at all. */
final class TestOutcome implements TestExecutionListener {

    private static final int CHARS_MAX = 2_000;

    private Throwable failure;
    private String notRun;
    private boolean succeeded;

    @Override
    public void executionFinished(TestIdentifier one, TestExecutionResult result) {
        switch (result.getStatus()) {
            case FAILED ->
                failure = failure != null
                        ? failure
                        : result.getThrowable().orElseGet(() -> new AssertionError("it failed without a reason"));
            case ABORTED ->
                notRun = result.getThrowable().map(TestOutcome::text).orElse("it was aborted");
            case SUCCESSFUL -> succeeded |= one.isTest();
        }
    }

    @Override
    public void executionSkipped(TestIdentifier one, String reason) {
        notRun = reason;
    }

    /** Says it as {@link TestProtocol} demands. */
    void writeTo(Encoder answer) {
        if (failure != null) {
            write(answer, TestProtocol.FAILED, text(failure));
        } else if (notRun != null) {
            write(answer, TestProtocol.NOT_RUN, notRun);
        } else if (succeeded) {
            write(answer, TestProtocol.PASSED, "");
        } else {
            write(answer, TestProtocol.NOT_RUN, "there is nothing in it to run");
        }
    }

    private static void write(Encoder answer, int kind, String message) {
        answer.u8(kind);
        answer.text(message);
    }

    /** What was thrown, in the words of its author, who may have written anything, or something that throws. */
    static String text(Throwable thrown) {
        try {
            String message = String.valueOf(thrown.getMessage()).strip();
            String text = thrown instanceof AssertionError && !message.isEmpty()
                    ? message
                    : thrown.getClass().getName() + ": " + message;
            return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX);
        } catch (RuntimeException | StackOverflowError tricky) {
            return thrown.getClass().getName();
        }
    }
}
