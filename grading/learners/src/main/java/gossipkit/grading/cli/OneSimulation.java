package gossipkit.grading.cli;

import gossipkit.grading.cluster.output.AnimationPage;
import gossipkit.grading.cluster.output.SimulationCsv;
import gossipkit.grading.cluster.output.SimulationJson;
import gossipkit.grading.cluster.output.SimulationText;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.compat.Strategy;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.simulation.SimulatedLab;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One run, told as its user asked for it. */
final class OneSimulation {

    private static final int MILLIS_PER_SECOND = 1_000;

    private final Terminal terminal;
    private final SubjectChoice subject;
    private final Optional<Lab> other;
    private final Scenario scenario;
    private final Optional<Path> html;

    /**
     * @param other another lab whose members run in the same processes
     * @param html where a page goes that plays it
     */
    OneSimulation(
            Terminal terminal, SubjectChoice subject, Optional<Lab> other, Scenario scenario, Optional<Path> html) {
        this.terminal = terminal;
        this.subject = subject;
        this.other = other;
        this.scenario = scenario;
        this.html = html;
    }

    ExitStatus show(boolean json, boolean csv) throws Ungradable {
        ClusterRun run = subject.with(subject.starter(Labs.flagship()), other, members -> run(members, scenario.lab()));
        terminal.print(
                json
                        ? SimulationJson.of(run, Strategy.jsonSettings(scenario))
                        : csv ? SimulationCsv.of(run) : SimulationText.of(run, terminal.paint()));
        html.ifPresent(file -> (json || csv ? terminal.err() : terminal.out()).println("\nwritten: " + file));
        run.failureText().ifPresent(terminal::notice);
        return run.failure().isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private <P> ClusterRun run(List<LoadedSubject> members, SimulatedLab<P> lab) {
        Optional<Recording<P>> recording = html.map(file ->
                new Recording<>(lab, ClusterRunner.names(scenario.settings().members())));
        ClusterRun run;
        try (ProgressLine progress = terminal.progress("virtual seconds")) {
            int length = (int) scenario.length().toSeconds();
            run = new ClusterRunner<>(members, scenario, lab, recording)
                    .run(now -> progress.ended((int) (now / MILLIS_PER_SECOND), length));
        }
        recording.ifPresent(film -> OutputFolder.writeFile(html.orElseThrow(), AnimationPage.of(run, film)));
        return run;
    }
}
