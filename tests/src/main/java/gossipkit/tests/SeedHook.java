package gossipkit.tests;

import java.lang.reflect.Method;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each check a seed for jqwik out of {@link Subject#seedFor}, so that whoever runs it, the grader, Maven or an
 * editor, tries the same samples. Left alone, jqwik would draw a new seed each time.
 */
public final class SeedHook implements AroundPropertyHook {

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        Method check = context.targetMethod();
        boolean isPlain = context.containerClass().getNestHost().isAnnotationPresent(Checks.class)
                && context.attributes().seed().isEmpty();
        if (check.isAnnotationPresent(Check.class) || isPlain) {
            String name = check.getDeclaringClass().getSimpleName() + "." + check.getName();
            context.attributes().setSeed(Long.toString(Subject.seedFor(name)));
        }
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
