package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.wire.Encoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** The result of one test method. Its failed rows are listed separately: the grader decides which of them count. */
final class TestOutcome implements TestExecutionListener {

    private static final int CHARS_MAX = 2_000;

    private record Row(String id, String message, Optional<StackTraceElement> line) {}

    private final List<UniqueId> earlier;
    private final List<Row> failedRows = new ArrayList<>();
    private final int failedRowsMax;
    private final TestLoader loader;
    private final Runnable failed;
    private TestPlan plan;
    private Throwable failure;
    private String notRun = "there is nothing in it to run";
    private boolean succeeded;
    private Optional<Trap> trap = Optional.empty();

    /**
     * @param earlier the tests that run before it: their outcomes do not count
     * @param failed told when the test has failed, or more rows than allowed
     */
    TestOutcome(List<UniqueId> earlier, int failedRowsMax, TestLoader loader, Runnable failed) {
        this.earlier = earlier;
        this.failedRowsMax = failedRowsMax;
        this.loader = loader;
        this.failed = failed;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionFinished(TestIdentifier one, TestExecutionResult result) {
        if (isEarlier(one)) {
            Trap.take();
            return;
        }
        switch (result.getStatus()) {
            case FAILED ->
                fail(one, result.getThrowable().orElseGet(() -> new AssertionError("it failed without a reason")));
            case ABORTED ->
                notRun = result.getThrowable().map(TestOutcome::whyAborted).orElse("it was aborted");
            case SUCCESSFUL -> succeeded |= one.isTest();
        }
        noteTrap();
    }

    @Override
    public void executionSkipped(TestIdentifier one, String reason) {
        if (!isEarlier(one)) {
            notRun = reason;
        }
    }

    private boolean isEarlier(TestIdentifier one) {
        return earlier.stream().anyMatch(ClassTemplates.asDiscovered(Junit4Tests.idOf(one))::hasPrefix);
    }

    /** JUnit numbers the rows of a test as #1, #2 and so on. */
    private void fail(TestIdentifier one, Throwable thrown) {
        if (!one.getUniqueId().contains(":#") && !Junit4Tests.isRow(one) || thrown instanceof EndlessCall) {
            fail(thrown);
        } else if (failedRows.size() <= failedRowsMax) {
            String message = String.format("row \"%.100s\": %s", ClassTemplates.caseOf(one, plan), text(thrown));
            failedRows.add(new Row(one.getUniqueId(), message, lineOf(thrown)));
        }
        if (failedRows.size() > failedRowsMax) {
            failed.run();
        }
    }

    /** The first failure counts. */
    void fail(Throwable thrown) {
        if (failure == null) {
            failure = thrown;
            failed.run();
        }
    }

    /** The implementation was stopped, which outweighs whatever the test made of that. */
    void stop(Throwable reason) {
        failure = reason;
    }

    private void noteTrap() {
        Optional<Trap> latest = Trap.take();
        trap = trap.or(() -> latest);
    }

    /** Says it as {@link TestProtocol} demands. */
    void writeTo(Encoder answer) {
        // The methods of an exception may be the tests' own code, with traps in it.
        String message = failure == null ? "" : text(failure);
        Optional<StackTraceElement> line = Optional.ofNullable(failure).flatMap(this::lineOf);
        noteTrap();
        if (trap.isPresent()) {
            write(answer, TestProtocol.TRAPPED, trap.get().getMessage(), lineOf(trap.get()));
        } else if (message.startsWith(ForbiddenCall.BY_TEST)) {
            write(answer, TestProtocol.TRAPPED, message.substring(ForbiddenCall.BY_TEST.length()), line);
        } else if (failure instanceof EndlessCall) {
            write(answer, TestProtocol.STOPPED, TestProtocol.TOO_MANY_STEPS, line);
        } else if (failure != null) {
            write(answer, TestProtocol.FAILED, message, line);
        } else if (succeeded) {
            write(answer, TestProtocol.PASSED, "", line);
        } else {
            write(answer, TestProtocol.NOT_RUN, notRun, line);
        }
        for (Row row : failedRows) {
            answer.text(row.id());
            write(answer, TestProtocol.FAILED, row.message(), row.line());
        }
    }

    private static void write(Encoder answer, int kind, String message, Optional<StackTraceElement> line) {
        answer.u8(kind);
        answer.text(message);
        answer.text(line.map(StackTraceElement::getFileName).orElse(""));
        answer.i32(line.map(StackTraceElement::getLineNumber).orElse(0));
    }

    /** The line of the tests from which it was thrown. */
    private Optional<StackTraceElement> lineOf(Throwable thrown) {
        try {
            return Stream.of(thrown.getStackTrace())
                    .filter(Objects::nonNull)
                    .filter(frame -> loader.defines(frame.getClassName()) && frame.getLineNumber() > 0)
                    .findFirst();
        } catch (RuntimeException | Error tricky) {
            return Optional.empty();
        }
    }

    /** The message of a false assumption, or the name of its exception if it has none. */
    static String whyAborted(Throwable thrown) {
        return text(thrown).replace(thrown.getClass().getName() + ": ", "");
    }

    /** What was thrown, in the words of its author, who may have written anything, or something that throws. */
    static String text(Throwable thrown) {
        try {
            String message = Objects.requireNonNullElse(thrown.getMessage(), "").strip();
            String text = thrown instanceof AssertionError && !message.isEmpty()
                    ? message
                    : CsvErrors.reasonOf(thrown)
                            .orElse(thrown.getClass().getName() + (message.isEmpty() ? "" : ": " + message));
            return text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX);
        } catch (RuntimeException | Error tricky) {
            return thrown.getClass().getName();
        }
    }
}
