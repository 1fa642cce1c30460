package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The JUnit Platform with one engine at a time, and nothing else: no listener of another's, no configuration file. */
final class CheckLauncher {

    // Kept here, since the logging framework forgets the level of a logger that nobody holds.
    private static final Logger JQWIK_LOG = Logger.getLogger("net.jqwik");
    private static final Logger JUNIT_LOG = Logger.getLogger("org.junit");

    static {
        // What it says about its settings would be taken for the subject's words.
        JQWIK_LOG.setLevel(Level.SEVERE);
        JUNIT_LOG.setLevel(Level.OFF);
    }

    private static final Launcher LAUNCHER = LauncherFactory.create(LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableLauncherDiscoveryListenerAutoRegistration(false)
            .enablePostDiscoveryFilterAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .build());

    private CheckLauncher() {}

    /**
     * Runs exactly these checks. jqwik finds its parts and our hooks by the context class loader: the thread's must be
     * the kit's.
     */
    static void run(List<CheckInfo> checks, SuccessListener successes) {
        List<MethodSelector> selectors = checks.stream()
                .map(check -> DiscoverySelectors.selectMethod(check.type(), check.method()))
                .toList();
        LAUNCHER.execute(request(selectors, "jqwik"), successes);
    }

    /** Runs one ordinary test. */
    static void run(CheckInfo check, DiscoverySelector selector, TestExecutionListener listener) {
        LAUNCHER.execute(request(List.of(selector), check.engine()), listener);
    }

    private static LauncherDiscoveryRequest request(List<? extends DiscoverySelector> selectors, String engine) {
        return LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(selectors)
                .filters(EngineFilter.includeEngines(engine))
                // No grade depends on the clock.
                .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled")
                .configurationParameter("junit.platform.stacktrace.pruning.enabled", "false")
                // Without this a failure of one subject would be tried first on the next.
                .configurationParameter("jqwik.database", "")
                .configurationParameter("jqwik.reporting.usejunitplatform", "true")
                .configurationParameter("jqwik.reporting.onlyfailures", "true")
                .build();
    }
}
