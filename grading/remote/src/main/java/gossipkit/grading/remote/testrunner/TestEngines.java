package gossipkit.grading.remote.testrunner;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Launches the JUnit and jqwik engines, set up so that no result depends on the clock or on an earlier run. */
public final class TestEngines {
    /** These engines keep nothing of a run, so one instance serves a whole process. */
    public static final TestEngines SHARED = new TestEngines();

    /** The resource of an imported lab that holds the teacher's settings, if they apply. */
    public static final String LAB_SETTINGS = "gossipkit-junit.properties";

    /** The settings that a lab may change. Others could bring in threads, the clock or real files. */
    private static final Pattern ALLOWED_SETTINGS =
            Pattern.compile("junit\\.jupiter\\.(testinstance|testmethod|testclass|displayname|params|conditions"
                    + "|execution\\.order|extensions\\.testinstantiation)\\..*"
                    + "|jqwik\\.(tries|maxdiscardratio|generation|edgecases)\\.default");

    private static final Map<String, String> SETTINGS = Map.of(
            "jqwik.database", "",
            "jqwik.reporting.usejunitplatform", "true",
            "jqwik.reporting.onlyfailures", "true",
            "junit.jupiter.execution.timeout.mode", "disabled",
            "junit.jupiter.execution.order.random.seed", "1",
            // So that the tests of a class with a mistake in its annotations are found, and can be named.
            "junit.platform.discovery.issue.failure.phase", "execution",
            "junit.platform.stacktrace.pruning.enabled", "false");

    /** Silenced, or their messages would look like a submission's output. The list keeps them from being collected. */
    private static final List<Logger> LOGGERS = List.of(Logger.getLogger("net.jqwik"), Logger.getLogger("org.junit"));

    static {
        LOGGERS.forEach(log -> log.setLevel(Level.OFF));
    }

    private final Launcher launcher = LauncherFactory.create(LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableLauncherDiscoveryListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .build());

    /**
     * The test methods of a class and of its inner classes, by their ids, in the order in which they would run. A filter
     * collects them, because the finished test plan lacks those of {@link ClassTemplates}.
     */
    Map<UniqueId, MethodSource> discover(Class<?> type, LauncherDiscoveryListener listener, EngineFilter... engines) {
        Map<UniqueId, MethodSource> methods = new LinkedHashMap<>();
        PostDiscoveryFilter collector = test -> {
            if (test.getSource().orElse(null) instanceof MethodSource source) {
                methods.put(test.getUniqueId(), source);
            }
            return FilterResult.included("found");
        };
        launcher.discover(request(List.of(DiscoverySelectors.selectClass(type)))
                .filters(engines)
                .filters(collector)
                .listeners(listener)
                .build());
        return methods;
    }

    /** Runs tests of one engine, which loads classes through the thread's context class loader. */
    public void execute(
            String engine,
            List<? extends DiscoverySelector> tests,
            TestExecutionListener listener,
            PostDiscoveryFilter... filters) {
        launcher.execute(
                request(tests)
                        .filters(EngineFilter.includeEngines(engine))
                        .filters(filters)
                        .build(),
                listener);
    }

    private static LauncherDiscoveryRequestBuilder request(List<? extends DiscoverySelector> selectors) {
        return LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(selectors)
                .configurationParameters(SETTINGS)
                .configurationParameters(labSettings());
    }

    private static Map<String, String> labSettings() {
        URL file = Thread.currentThread().getContextClassLoader() instanceof TestLoader tests
                ? tests.findResource(LAB_SETTINGS)
                : null;
        if (file == null) {
            return Map.of();
        }
        Properties all = new Properties();
        try (InputStream content = file.openStream()) {
            all.load(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.stringPropertyNames().stream()
                .filter(ALLOWED_SETTINGS.asMatchPredicate())
                .collect(Collectors.toMap(key -> key, all::getProperty));
    }
}
