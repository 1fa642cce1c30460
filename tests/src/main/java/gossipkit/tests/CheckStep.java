package gossipkit.tests;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/**
 * The calls that a check judges. If the judgement fails, the report marks them in its diagram. A failure that blames no
 * call marks the moment at which the check has seen it. Blame calls only if all others have been judged too, or cannot
 * matter.
 */
@API(status = API.Status.INTERNAL)
public final class CheckStep {

    private final Supplier<IntStream> calls;
    private final Optional<Run> run = Subject.lastRun();
    private final long rehearsals = Subject.rehearsals();

    /** Travels with a failure as a suppressed exception, since an assertion library chooses the failure's class. */
    private static final class Blame extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final int[] calls;

        Blame(int[] calls) {
            super("the calls that the diagram marks: " + Arrays.toString(calls), null, false, false);
            this.calls = calls;
        }
    }

    private CheckStep(Supplier<IntStream> calls) {
        this.calls = calls;
    }

    /** The calls from the next one until the failure. */
    public static CheckStep begin() {
        int first = RunState.current().recordedCalls() + 1;
        return new CheckStep(
                () -> IntStream.rangeClosed(first, RunState.current().recordedCalls()));
    }

    /** Only the next call. */
    public static CheckStep nextCall() {
        return ofCall(RunState.current().recordedCalls() + 1);
    }

    /** The last call that was no query. */
    public static CheckStep lastCall() {
        return ofCall(RunState.current().lastRecordedCommand());
    }

    /** The last call, which may be a query. */
    public static CheckStep lastAnswer() {
        return ofCall(RunState.current().recordedCalls());
    }

    private static CheckStep ofCall(int ordinal) {
        return new CheckStep(() -> IntStream.of(ordinal));
    }

    /** No call, but the moment of the failure: something is overdue, or the check judges many calls as a whole. */
    public static CheckStep now() {
        return new CheckStep(IntStream::empty);
    }

    /** The calls of all those steps, which belong to the current run. */
    public static CheckStep of(List<CheckStep> steps) {
        return new CheckStep(() -> steps.stream().flatMapToInt(step -> step.calls.get()));
    }

    /** The ordinals of the calls that a failure blames. The first blame counts: it is that of the innermost step. */
    public static List<Integer> blamedBy(Throwable failure) {
        return Arrays.stream(failure.getSuppressed())
                .filter(Blame.class::isInstance)
                .limit(1)
                .flatMap(blame -> Arrays.stream(((Blame) blame).calls).boxed())
                .toList();
    }

    /** Runs the judgement, and blames this step if it fails. */
    public void judge(Runnable judgement) {
        try {
            judgement.run();
        } catch (AssertionError failure) {
            throw blame(failure);
        }
    }

    /** Blames this step, unless no diagram is being recorded, or the check has since begun another run. */
    public <T extends AssertionError> T blame(T failure) {
        boolean isRecorded = RunState.current().recordedCalls() > 0;
        if (isRecorded && run.equals(Subject.lastRun()) && rehearsals == Subject.rehearsals()) {
            failure.addSuppressed(new Blame(calls.get().toArray()));
        }
        return failure;
    }
}
