package gossipkit.grading.remote.testrunner;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;

/**
 * Identifies a test method by names alone, so that any process or class loader can run it.
 *
 * @param classes the test class, followed by the inner classes that lead to the method
 * @param parameters the parameter types, separated by commas
 */
public record TestName(String engine, List<String> classes, String method, String parameters) {
    /** Runs the test, with the classes of the thread's context class loader. */
    public void execute(TestExecutionListener listener) {
        int last = classes.size() - 1;
        if (last > 0 && engine.equals("jqwik")) {
            // jqwik finds an inherited group only through the class that inherits it.
            executeClass(test -> FilterResult.includedIf(names(test)), listener);
            return;
        }
        DiscoverySelector selector = last == 0
                ? DiscoverySelectors.selectMethod(classes.get(0), method, parameters)
                : DiscoverySelectors.selectNestedMethod(
                        classes.subList(0, last), classes.get(last), method, parameters);
        TestEngines.SHARED.execute(engine, List.of(selector), listener);
    }

    /** Runs some tests of the class, in JUnit's order. Selecting methods instead would keep the selectors' order. */
    void executeClass(PostDiscoveryFilter wanted, TestExecutionListener listener) {
        TestEngines.SHARED.execute(engine, List.of(DiscoverySelectors.selectClass(classes.get(0))), listener, wanted);
    }

    /** Whether both tests have the same engine and the same outermost class. */
    public boolean isBeside(TestName other) {
        return engine.equals(other.engine) && classes.get(0).equals(other.classes.get(0));
    }

    /** Whether the descriptor stands for this method. */
    boolean names(TestDescriptor test) {
        return test.getSource().orElse(null) instanceof MethodSource source
                && source.getMethodName().equals(method)
                && isOfOwnClass(test, source)
                && parameters.equals(Stream.of(source.getJavaMethod().getParameterTypes())
                        .map(Class::getTypeName)
                        .collect(Collectors.joining(",")))
                && test.getAncestors().stream()
                        .flatMap(around -> around.getSource().stream())
                        .toList()
                        .containsAll(classes.stream().map(ClassSource::from).toList());
    }

    /** For an inherited method, jqwik's source names the declaring class, so the parent's class is compared. */
    private boolean isOfOwnClass(TestDescriptor test, MethodSource source) {
        String own = classes.get(classes.size() - 1);
        return engine.equals("jqwik")
                ? test.getParent().flatMap(TestDescriptor::getSource).equals(Optional.of(ClassSource.from(own)))
                : source.getClassName().equals(own);
    }
}
