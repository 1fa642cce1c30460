package gossipkit.grading.core.engine;

import java.util.List;
import java.util.Optional;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Lets the grader control each jqwik property and try (one set of arguments). Does nothing outside the grader. */
public final class SuiteHook implements AroundPropertyHook, AroundTryHook {

    /** A try includes its lifecycle methods and the hooks of the check, which may call the subject too. */
    private static final int OUTERMOST = -1_000_000;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        OrdinaryTestRun.current().ifPresent(run -> run.prepare(context.attributes()));
        return SuiteRun.running(context.targetMethod())
                .map(suite -> suite.execute(context, property))
                .orElseGet(property::execute);
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor executor, List<Object> sample) {
        Optional<OrdinaryTestRun> ordinaryTest = OrdinaryTestRun.current();
        if (ordinaryTest.isPresent()) {
            return ordinaryTest.get().tryOnce(context.targetMethod(), executor, sample);
        }
        Optional<SuiteRun> suite = SuiteRun.running(context.targetMethod());
        return suite.isEmpty()
                ? executor.execute(sample)
                : suite.get().tryOnce(context.targetMethod(), executor, sample);
    }

    @Override
    public int aroundTryProximity() {
        return OUTERMOST;
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
