package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.tests.SharedRuns;
import java.util.List;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;

/** Stands between a {@link Suite} and the tries of its checks, to record them or to replay them. */
@FunctionalInterface
interface TryInterceptor {

    TryInterceptor NONE = (check, sample, real) -> real.execute(sample);

    TryExecutionResult execute(CheckInfo check, List<Object> sample, TryExecutor real);

    /** Makes the binding through which the tries call the subject. */
    default Binding binding(LoadedSubject subject, CallSample sample) {
        return new Binding(subject, null, sample, new SharedRuns());
    }
}
