package gossipkit.tests;

import gossipkit.tests.NamedSubject.NotChosen;
import java.lang.reflect.Method;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each check a seed for jqwik out of {@link Subject#seedFor}, so that whoever runs it, the grader, Maven or an
 * editor, tries the same samples. Left alone, jqwik would draw a new seed each time. A check that has no code to test
 * fails with the command that runs it.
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
        PropertyExecutionResult result =
                CallingCheck.checksAnnotationOf(context.containerClass()).isPresent()
                        ? CallingCheck.runIn(context.containerClass(), property::execute)
                        : property.execute();
        // A harness wraps what a constructor throws, which would blame the learner's code and bury the command.
        boolean notChosen = result.throwable()
                .filter(thrown -> thrown instanceof NotChosen || thrown.getCause() instanceof NotChosen)
                .isPresent();
        return notChosen ? result.mapToFailed(new NotChosen(mavenOptions(check)).getMessage()) : result;
    }

    private static String mavenOptions(Method check) {
        Class<?> type = check.getDeclaringClass();
        String lab = type.getPackageName().replaceAll("^gossipkit\\.tests\\.|\\..*", "");
        return " -Dlab=" + lab + " -Dtest=" + type.getSimpleName() + "#" + check.getName();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
