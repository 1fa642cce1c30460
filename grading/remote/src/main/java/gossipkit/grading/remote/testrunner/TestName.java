package gossipkit.grading.remote.testrunner;

import java.util.List;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;

/**
 * Names a test method, in whatever class loader.
 *
 * @param classes the test class, followed by the inner classes that lead to the method
 * @param parameters their types, with commas between them
 */
public record TestName(String engine, List<String> classes, String method, String parameters) {
    /** Runs it, with the classes of the thread's context class loader. */
    public void execute(TestExecutionListener listener) {
        int last = classes.size() - 1;
        DiscoverySelector selector = last == 0
                ? DiscoverySelectors.selectMethod(classes.get(0), method, parameters)
                : DiscoverySelectors.selectNestedMethod(
                        classes.subList(0, last), classes.get(last), method, parameters);
        Engines.SHARED.execute(engine, List.of(selector), listener);
    }
}
