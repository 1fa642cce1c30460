package gossipkit.grading.cli;

import gossipkit.grading.lab.Lab;
import gossipkit.grading.report.OutputFolder;
import gossipkit.grading.simulate.ClusterRun;
import gossipkit.grading.simulate.ClusterRunner;
import gossipkit.grading.simulate.page.AnimationPage;
import gossipkit.grading.simulate.page.Recording;
import gossipkit.grading.simulate.report.SimulationCsv;
import gossipkit.grading.simulate.report.SimulationJson;
import gossipkit.grading.simulate.report.SimulationText;
import gossipkit.grading.simulate.scenario.Scenario;
import gossipkit.grading.subject.LoadedSubject;
import gossipkit.grading.subject.Ungradable;
import gossipkit.tests.simulation.SimulatedLab;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** One run, told as its user asked for it. */
final class OneSimulation {

    private static final int MILLIS_PER_SECOND = 1_000;

    private final CommandSpec spec;
    private final SubjectChoice subject;
    private final Optional<Lab> other;
    private final Scenario scenario;
    private final Optional<Path> html;

    /**
     * @param other another lab whose members run in the same processes
     * @param html where a page goes that plays it
     */
    OneSimulation(
            CommandSpec spec, SubjectChoice subject, Optional<Lab> other, Scenario scenario, Optional<Path> html) {
        this.spec = spec;
        this.subject = subject;
        this.other = other;
        this.scenario = scenario;
        this.html = html;
    }

    ExitStatus show(boolean json, boolean csv) throws Ungradable {
        ClusterRun run = subject.with("exercise", other, members -> run(members, scenario.lab()));
        PrintWriter screen = spec.commandLine().getOut();
        screen.print(
                json
                        ? SimulationJson.of(run)
                        : csv ? SimulationCsv.of(run) : SimulationText.of(run, Terminal.paint(spec)));
        html.ifPresent(file -> (json || csv ? spec.commandLine().getErr() : screen).println("\nwritten: " + file));
        screen.flush();
        run.failureText().ifPresent(why -> spec.commandLine().getErr().println("kit: " + why));
        return run.failure().isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private <P> ClusterRun run(List<LoadedSubject> members, SimulatedLab<P> lab) {
        Optional<Recording<P>> recording = html.map(file ->
                new Recording<>(lab, ClusterRunner.names(scenario.settings().members())));
        ClusterRun run;
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "virtual seconds")) {
            int length = (int) scenario.length().toSeconds();
            run = new ClusterRunner<>(members, scenario, lab, recording)
                    .run(now -> progress.ended((int) (now / MILLIS_PER_SECOND), length));
        }
        recording.ifPresent(film -> OutputFolder.writeFile(
                html.orElseThrow(),
                AnimationPage.of(
                        SimulationText.title(run),
                        film,
                        scenario.round().toMillis(),
                        run.endMillis(),
                        SimulationText.notes(run))));
        return run;
    }
}
