package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.TryExecutionResult;
import org.opentest4j.TestAbortedException;

/** What is known of one check while jqwik tries it. */
final class CheckRun {

    /** A try with a whole cluster takes thousands of calls, and its arguments shrink to little that is simpler. */
    static final int SHRINK_CALLS_MAX = 5_000;

    private final CheckInfo check;
    private final SuiteSettings settings;
    private final List<Sample> passed = new ArrayList<>();
    private int satisfied;
    private int triesSinceFailure;
    private long callsAtFailure;
    private boolean tooCostlyToShrink;
    private Diagnosis firstFailure;
    private TimedOut timeOut;
    private List<Object> lastSample = List.of();
    private List<Object> smallestSample = List.of();
    private PropertyExecutionResult result;

    CheckRun(CheckInfo check, SuiteSettings settings) {
        this.check = check;
        this.settings = settings;
    }

    /** One try, or none any more once the tries for shrinking are used up. */
    TryExecutionResult tryOnce(Supplier<DiagnosedTry> play, List<Object> sample) {
        if (firstFailure != null && !mayShrinkOnceMore()) {
            return TryExecutionResult.satisfied();
        }
        lastSample = sample;
        long callsBefore = GuardedObject.calls();
        DiagnosedTry tried = play.get();
        if (tried.diagnosis().isPresent()) {
            return acceptFailure(tried.diagnosis().get(), sample) ? tried.result() : TryExecutionResult.satisfied();
        }
        if (tried.result().isSatisfied()) {
            satisfied++;
            if (settings.explain()) {
                passed.add(new Sample(check, sample, GuardedObject.calls() - callsBefore));
            }
        }
        return tried.result();
    }

    private boolean mayShrinkOnceMore() {
        return !tooCostlyToShrink
                && GuardedObject.calls() - callsAtFailure < SHRINK_CALLS_MAX
                && triesSinceFailure++ < settings.shrinkTriesMax();
    }

    /**
     * Whether the try fails as the first one did. jqwik would shrink towards any failure, even a crash of the check: it
     * moves elements from one list argument to another, whose generator may never give them.
     */
    private boolean acceptFailure(Diagnosis diagnosis, List<Object> sample) {
        if (firstFailure == null) {
            firstFailure = diagnosis;
            callsAtFailure = GuardedObject.calls();
        }
        tooCostlyToShrink |= diagnosis.isCostly();
        if (!firstFailure.isSameMistake(diagnosis)) {
            return false;
        }
        smallestSample = sample;
        return true;
    }

    /** The last try never came back, and took the rest of this check with it. */
    void hung(TimedOut why) {
        timeOut = why;
    }

    CheckInfo check() {
        return check;
    }

    boolean isOver() {
        return result != null || timeOut != null;
    }

    void ended(PropertyExecutionResult propertyResult) {
        result = propertyResult;
    }

    /** The tries that held, if failures are to be explained. */
    List<Sample> passed() {
        return passed;
    }

    Optional<Diagnosis> failure() {
        return Optional.ofNullable(firstFailure);
    }

    /** Set if a try hung before any failed. */
    Optional<TimedOut> timeOut() {
        return Optional.ofNullable(timeOut).filter(hung -> firstFailure == null);
    }

    /** The smallest sample that fails, or the one that hung. */
    List<Object> sample() {
        return timeOut().isPresent()
                ? lastSample
                : Optional.ofNullable(result)
                        .flatMap(PropertyExecutionResult::falsifiedParameters)
                        .orElse(smallestSample);
    }

    /** Whether every try held, and there was one. */
    boolean held() {
        return satisfied > 0
                && firstFailure == null
                && timeOut == null
                && result != null
                && result.status() == PropertyExecutionResult.Status.SUCCESSFUL;
    }

    /**
     * What was thrown by what surrounds the tries: a generator, or jqwik itself. An AssertionError is none: jqwik says
     * so that the subject made the check give up in most tries.
     */
    Optional<Throwable> brokenBy() {
        return Optional.ofNullable(result)
                .flatMap(PropertyExecutionResult::throwable)
                .filter(thrown -> !(thrown instanceof AssertionError || thrown instanceof TestAbortedException));
    }
}
