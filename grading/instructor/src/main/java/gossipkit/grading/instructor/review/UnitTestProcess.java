package gossipkit.grading.instructor.review;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the tests that {@link UnitTestsReview} has compiled. A JVM of their own keeps them away from the grader. */
public final class UnitTestProcess implements TestExecutionListener {

    /** The line for a test that passed. That for a failure has class, line and message, with tabs between them. */
    static final String PASSED = "passed";

    private final List<String> results = new ArrayList<>();

    private UnitTestProcess() {}

    /** The arguments are the folder of the classes, the lab, and the file for the results. */
    public static void main(String[] arguments) throws IOException {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of(arguments[0]))))
                .filters(
                        ClassNameFilter.includeClassNamePatterns(".*\\." + arguments[1] + "\\..*Test"),
                        TagFilter.excludeTags("exhaustive"))
                .build();
        UnitTestProcess listener = new UnitTestProcess();
        LauncherFactory.create().execute(request, listener);
        Files.write(Path.of(arguments[2]), listener.results);
        System.exit(0);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            Throwable failure = result.getThrowable().orElseGet(AssertionError::new);
            String type = classOf(test);
            int line = Stream.of(failure.getStackTrace())
                    .filter(frame -> frame.getClassName().equals(type))
                    .mapToInt(StackTraceElement::getLineNumber)
                    .findFirst()
                    .orElse(0);
            String message = failure instanceof AssertionError ? "" + failure.getMessage() : failure.toString();
            results.add(type + "\t" + line + "\t" + message.replaceAll("\\s+", " "));
        } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
            results.add(PASSED);
        }
    }

    private static String classOf(TestIdentifier test) {
        Object source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName();
        }
        return source instanceof ClassSource type ? type.getClassName() : "";
    }
}
