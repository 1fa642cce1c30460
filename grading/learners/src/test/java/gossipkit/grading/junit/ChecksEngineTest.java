package gossipkit.grading.junit;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.remote.testrunner.TestEngines;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.AutoTuneChecks;
import gossipkit.tests.swim.BootstrapChecks;
import gossipkit.tests.swim.ClassicMistakeChecks;
import gossipkit.tests.versions.CompareChecks;
import gossipkit.tests.versions.MergeChecks;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

@Tag("ci")
class ChecksEngineTest {

    @Test
    void theReferencePassesTheSelectedChecksOfItsLab() {
        TestExecutionSummary run =
                run("solution", Map.of("lab", "versions"), CompareChecks.class, BootstrapChecks.class);

        assertThat(run.getTestsSucceededCount()).isPositive().isEqualTo(run.getTestsFoundCount());
    }

    @Test
    void theStarterFailsOnceInEachTaskAndFirstInTheEarliest() {
        TestExecutionSummary run = run("exercise", Map.of("lab", "versions"), MergeChecks.class, CompareChecks.class);

        assertThat(failures(run)).hasSize(2).first().asString().contains("TODO 1");
    }

    @Test
    void theBonusRunsOnlyIfItIsNamed() {
        assertThat(run("exercise", Map.of(), AutoTuneChecks.class).getTestsFoundCount())
                .isZero();
        assertThat(failures(run("exercise", Map.of("test", "AutoTuneChecks"), AutoTuneChecks.class)))
                .isNotEmpty();
    }

    @Test
    void anUnknownMutantFailsWithTheNearestNames() {
        assertThat(failures(run("mutant:no-indirect-prob", Map.of(), BootstrapChecks.class)))
                .singleElement()
                .asString()
                .contains("did you mean no-indirect-probe");
    }

    @Test
    void aMutantOfAnotherLabIsRefused() {
        assertThat(failures(run("mutant:no-indirect-probe", Map.of("lab", "versions"), CompareChecks.class)))
                .containsExactly("mutant:no-indirect-probe belongs to the lab swim: leave out -Dlab=versions");
    }

    @Test
    void aPropertyThatAnEditorStartsNamesTheCommandThatRunsIt() {
        Subject.bind(null, 1);
        SummaryGeneratingListener editor = new SummaryGeneratingListener();

        TestEngines.SHARED.execute(
                "jqwik", List.of(DiscoverySelectors.selectClass(ClassicMistakeChecks.class)), editor);

        assertThat(failures(editor.getSummary()))
                .anySatisfy(
                        message -> assertThat(message)
                                .contains(
                                        "mvn test -Pexercise -Dlab=swim -Dtest=ClassicMistakeChecks#aTickStaysWithinTheFanout"));
    }

    private static List<String> failures(TestExecutionSummary run) {
        return run.getFailures().stream()
                .map(failure -> failure.getException().getMessage())
                .toList();
    }

    private static TestExecutionSummary run(String subject, Map<String, String> options, Class<?>... classes) {
        LauncherConfig config = LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .addTestEngines(new ChecksEngine())
                .build();
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(
                        Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .enableImplicitConfigurationParameters(false)
                .configurationParameter(CheckSelection.SUBJECT, subject)
                .configurationParameters(options);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create(config).execute(request.build(), listener);
        return listener.getSummary();
    }
}
