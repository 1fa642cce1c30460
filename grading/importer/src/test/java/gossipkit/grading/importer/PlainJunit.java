package gossipkit.grading.importer;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.ToolProvider;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The oracle for imported labs: javac on all files at once, and then JUnit. It uses nothing of the kit. */
public final class PlainJunit implements TestExecutionListener {

    private final SortedMap<String, Boolean> passed = new TreeMap<>();

    private PlainJunit() {}

    /** Runs the tests in the folder of class files that the first argument names. Exits with 1 unless all pass. */
    public static void main(String[] arguments) throws IOException {
        System.exit(runCompiled(Path.of(arguments[0])).containsValue(false) ? 1 : 0);
    }

    /** Whether each test method passes, by its name; empty if javac refuses the sources. */
    public static Optional<SortedMap<String, Boolean>> run(List<Path> sources, Path classes) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        sources.forEach(source -> arguments.add(source.toString()));
        OutputStream silence = OutputStream.nullOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, silence, silence, arguments.toArray(String[]::new)) != 0) {
            return Optional.empty();
        }
        return Optional.of(runCompiled(classes));
    }

    /** Whether each test method in a folder of class files passes, by its name. */
    public static SortedMap<String, Boolean> runCompiled(Path classes) throws IOException {
        PlainJunit listener = new PlainJunit();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, before)) {
            Thread.currentThread().setContextClassLoader(loader);
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .enableImplicitConfigurationParameters(false)
                                    .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                                    .filters(EngineFilter.includeEngines("junit-jupiter", "junit-vintage"))
                                    .build(),
                            listener);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        return listener.passed;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.getSource().orElse(null) instanceof MethodSource method) {
            passed.merge(
                    method.getMethodName(),
                    result.getStatus() == TestExecutionResult.Status.SUCCESSFUL,
                    Boolean::logicalAnd);
        }
    }
}
