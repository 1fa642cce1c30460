package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.WireText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the tests that {@link UnitTestsReview} has compiled. A JVM of their own keeps them away from the grader. */
public final class UnitTestProcess {

    record Results(long passed, List<Failure> failures) {}

    record Failure(String className, int line, String message) {}

    private UnitTestProcess() {}

    /** The arguments are the folder of the classes, the lab, and the file for the results. */
    public static void main(String[] arguments) throws IOException {
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of(arguments[0]))))
                .filters(
                        ClassNameFilter.includeClassNamePatterns(".*\\." + arguments[1] + "\\..*Test"),
                        TagFilter.excludeTags("exhaustive"))
                .build();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        TestExecutionSummary summary = listener.getSummary();
        List<Failure> failures =
                summary.getFailures().stream().map(UnitTestProcess::failure).toList();
        Files.writeString(Path.of(arguments[2]), WireText.of(new Results(summary.getTestsSucceededCount(), failures)));
        System.exit(0);
    }

    private static Failure failure(TestExecutionSummary.Failure failed) {
        Throwable failure = failed.getException();
        String type = classOf(failed.getTestIdentifier());
        int line = Stream.of(failure.getStackTrace())
                .filter(frame -> frame.getClassName().equals(type))
                .mapToInt(StackTraceElement::getLineNumber)
                .findFirst()
                .orElse(0);
        String message = failure instanceof AssertionError ? "" + failure.getMessage() : failure.toString();
        return new Failure(type, line, message);
    }

    private static String classOf(TestIdentifier test) {
        Object source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            return method.getClassName();
        }
        return source instanceof ClassSource type ? type.getClassName() : "";
    }
}
