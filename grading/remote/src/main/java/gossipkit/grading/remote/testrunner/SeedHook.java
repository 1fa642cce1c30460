package gossipkit.grading.remote.testrunner;

import java.lang.reflect.Method;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each property a seed, unless it names one: left alone, jqwik would draw a new one each time. And it shrinks
 * nothing: whether a property fails is all that is asked, and shrinking goes by the clock.
 */
public final class SeedHook implements AroundPropertyHook {

    /** Of all runs. */
    static long seed;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        prepare(context.attributes(), seedOf(context.targetMethod()), false);
        return property.execute();
    }

    /** Makes a property repeatable, for every runner of ordinary tests. A property keeps a seed that it names. */
    public static void prepare(PropertyAttributes attributes, long defaultSeed, boolean shrinks) {
        if (attributes.seed().isEmpty()) {
            attributes.setSeed(Long.toString(defaultSeed));
        }
        attributes.setShrinking(shrinks ? ShrinkingMode.FULL : ShrinkingMode.OFF);
    }

    private static long seedOf(Method property) {
        String name = property.getDeclaringClass().getName() + "." + property.getName();
        return seed * 31 + name.hashCode();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
