package gossipkit.tests;

import java.util.HashMap;
import java.util.Map;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Lets the checks of a lab share their runs on the reference under Surefire, as they do in a grade. PIT changes the
 * reference between checks, so only Surefire's configuration switches this on.
 */
public final class SharedRunsHook implements AroundPropertyHook {

    /** Two labs may use equal keys for different runs, so each package of checks has its own table. */
    private static final Map<String, Reference> BY_PACKAGE = new HashMap<>();

    private record Reference(NamedSubject classes, SharedRuns sharedRuns) implements Subject.Maker {

        Reference() {
            this(new NamedSubject(System.getProperty(Subject.PROPERTY)), new SharedRuns());
        }

        @Override
        public Object make(Class<?> type, Object... arguments) {
            return classes.make(type, arguments);
        }
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String checks = context.containerClass().getPackageName();
        boolean isOn = Boolean.getBoolean("gossipkit.shareRuns") && !Boolean.getBoolean(SharedRuns.MUTATING);
        if (!isOn || !checks.startsWith("gossipkit.tests.")) {
            return property.execute();
        }
        Subject.bind(BY_PACKAGE.computeIfAbsent(checks, first -> new Reference()), 0);
        return property.executeAndFinally(() -> Subject.bind(null, 0));
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
