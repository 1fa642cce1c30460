package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Coverage;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckAnswer.TestPlace;
import java.io.ByteArrayOutputStream;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestIdentifier;
import org.opentest4j.TestAbortedException;

/** Collects the rows, output, usage and failure of one check while JUnit runs its class. */
final class RunningCheck {
    private final CheckRequest request;
    private final EndingDescriber endings;
    private final CallMeter meter;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final BitSet probes = new BitSet();
    private int turns;
    private int endedRows;
    private int passedRows;
    private Optional<Ending> skipped = Optional.empty();
    private boolean isTemplate;
    private Throwable failure;
    private String firstFailureKind;
    private String testCase = "";
    private String testLine = "";
    private List<Object> sample = List.of();
    private Optional<Ending> failedEnding = Optional.empty();

    RunningCheck(CheckRequest request, EndingDescriber endings) {
        this.request = request;
        this.endings = endings;
        this.meter = new CallMeter(request.limits());
    }

    CheckRequest request() {
        return request;
    }

    CallMeter meter() {
        return meter;
    }

    void beginTurn() {
        RepeatableJdk.reseed(request.seed() + turns++);
        meter.resume();
        Coverage.beginCall();
    }

    /** Whether a limit has stopped a row, and the next row needs a turn of its own. */
    boolean needsNewTurn() {
        return request.limits().isByRow() && !request.traced() && hasMetLimit();
    }

    /** Whether a limit has stopped the test, and its later rows with it. */
    boolean isStoppedForGood() {
        return !request.limits().isByRow() && hasMetLimit();
    }

    private boolean hasMetLimit() {
        return meter.stopped().filter(EndlessCall.class::isInstance).isPresent();
    }

    boolean hasEndedTimedRow() {
        return endedRows > 0 && request.limits().isTimed();
    }

    /** Takes JUnit's reason, which is empty if it has reported no end of the test. The first reason is kept. */
    void skip(String reason) {
        skipped = skipped.or(() -> Optional.of(endings.ofSkip(reason, TestPlace.NONE)));
    }

    /** Called when the check's test, one of its rows or the class around it has ended. */
    void finished(TestIdentifier test, String inCase, TestExecutionResult result) {
        CallMeter.endMethod();
        isTemplate |= test.getUniqueIdObject().getLastSegment().getType().matches(".*-(template|factory)");
        meter.trace()
                .endCase(result.getStatus() == TestExecutionResult.Status.FAILED
                        || meter.stopped().isPresent());
        endedRows += test.isTest() ? 1 : 0;
        switch (result.getStatus()) {
            case SUCCESSFUL -> passedRows += test.isTest() && meter.stopped().isEmpty() ? 1 : 0;
            case ABORTED ->
                skipped = skipped.or(() -> Optional.of(endings.ofAbort(
                        result.getThrowable().orElseGet(TestAbortedException::new), meter.testLine(), inCase)));
            case FAILED -> fail(result.getThrowable().orElseGet(AssertionError::new), inCase);
        }
    }

    void fail(Throwable thrown, String inCase) {
        if (failure == null) {
            meter.trace().endCase(true);
            failure = thrown;
            testCase = inCase;
            testLine = meter.testLine();
        }
    }

    /** Called after each try of a property. While it shrinks, jqwik ignores a failure of another type or place. */
    void tried(boolean falsified, Optional<Throwable> thrown) {
        if (!falsified || meter.stopped().isPresent()) {
            meter.trace().endCase(meter.stopped().isPresent());
            return;
        }
        String kind = thrown.map(one ->
                        one.getClass() + " " + Stream.of(one.getStackTrace()).findFirst())
                .orElse("");
        if (firstFailureKind == null || firstFailureKind.equals(kind)) {
            firstFailureKind = kind;
            meter.trace().endSmallerCase();
        } else {
            meter.trace().endCase(false);
        }
    }

    void falsifiedBy(List<Object> arguments) {
        sample = arguments;
    }

    /** Describes a failure now: its {@code getMessage} may be submitted code, which is limited only in a turn. */
    void endTurn(byte[] output) {
        Coverage.endCall();
        failedEnding = meter.stopped()
                .filter(stop -> !(stop instanceof EndlessCall && wasCutOff()))
                .map(stop -> endings.of(stop, meter.testLine(), testCase, List.of()))
                .or(() -> failedEnding)
                .or(() -> Optional.ofNullable(failure).map(thrown -> endings.of(thrown, testLine, testCase, sample)));
        meter.end();
        probes.or(Coverage.take());
        if (printed.size() < Limits.PRINTED_BYTES) {
            printed.writeBytes(output);
        }
    }

    private boolean wasCutOff() {
        return failedEnding.filter(ending -> ending.kind().isCutOff()).isPresent();
    }

    CheckAnswer answer() {
        if (passedRows == 0) {
            skip(isTemplate ? "it has no case to run" : "");
        }
        Ending ending = failedEnding.or(() -> skipped).orElse(Ending.of(Kind.PASSED, "", TestPlace.NONE));
        return new CheckAnswer(
                ending,
                new CheckAnswer.Rows(endedRows, passedRows),
                meter.usage(),
                printed.toByteArray(),
                probes.toByteArray(),
                meter.trace().kept());
    }
}
