package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.tests.RunState;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;

/**
 * One try and, if it failed, why. jqwik sees an exception of the kit's own in place of the one thrown, which may be of
 * a hostile class.
 */
record DiagnosedTry(TryExecutionResult result, Optional<Diagnosis> diagnosis) {

    /** Runs the try: for the worker thread. */
    static DiagnosedTry of(CheckInfo check, TryExecutor executor, List<Object> sample) {
        RunState.current().takeStop();
        long before = GuardedObject.calls();
        RunState.current().takeNull();
        try {
            TryExecutionResult result = executor.execute(sample);
            if (!result.isFalsified()) {
                return new DiagnosedTry(result, Optional.empty());
            }
            return failed(
                    check, result.throwable().orElseGet(() -> new AssertionError("the property is false")), before);
        } catch (Throwable thrown) {
            return failed(check, thrown, before);
        }
    }

    /** A check may change a list that jqwik has generated, but the token needs the list as it was. */
    static List<Object> copyOf(List<?> sample) {
        return sample.stream()
                .map(value ->
                        value instanceof ArrayList || value instanceof LinkedList ? copyOf((List<?>) value) : value)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static DiagnosedTry failed(CheckInfo check, Throwable thrown, long callsBefore) {
        int calls = (int) (GuardedObject.calls() - callsBefore);
        Diagnosis diagnosis = TestFailure.ofTry(thrown, check, calls > 0).after(calls);
        return new DiagnosedTry(falsified(diagnosis), Optional.of(diagnosis));
    }

    /** What jqwik is told of a try that failed in that way. */
    static TryExecutionResult falsified(Diagnosis diagnosis) {
        return TryExecutionResult.falsified(
                new AssertionError(diagnosis.failure().found()));
    }
}
