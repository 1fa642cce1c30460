package gossipkit.grading.cli;

import gossipkit.grading.cluster.simulation.MemberGuard;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.Experiments.Experiment;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit experiment}. */
@Command(
        name = "experiment",
        description = "Run an experiment from a lab's DEBRIEF.md on your finished code.",
        exitCodeList = {
            "0:the experiment is complete",
            "1:the submission crashed or hung",
            "2:wrong usage",
            "3:the subject cannot be loaded",
            "4:the grader itself failed"
        })
final class ExperimentCommand implements Callable<Integer> {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long SEED = 1;
    private static final int LINE_CHARS_MAX = 300;

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The name of the lab, or any SUBJECT of kit grade.")
    private String argument;

    @Parameters(index = "1", paramLabel = "NUMBER", description = "The number of the experiment in DEBRIEF.md.")
    private int number;

    @Mixin
    private IsolationOption isolation;

    ExperimentCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        Subject subject = equipment.subjects().parse(argument);
        SubjectChoice choice = new SubjectChoice(
                equipment, isolation, Optional.of(subject), spec.commandLine().getErr());
        try {
            // A path tells its lab only once it is read.
            Experiment experiment = experiment(new Debrief(subject.sources().lab()));
            List<String> lines = new CopyOnWriteArrayList<>();
            Optional<Failure> failure = choice.with(subject, loaded -> run(experiment, loaded, lines));
            return (failure.isEmpty() ? show(experiment, lines) : showFailure(subject, failure.get())).code();
        } catch (Ungradable why) {
            return NotLoaded.tell(spec, why).code();
        }
    }

    private Experiment experiment(Debrief debrief) {
        List<Experiment> all = debrief.experiments();
        if (all.isEmpty()) {
            throw new UsageError(
                    "the experiments of the lab " + debrief.lab() + " use other commands: see " + debrief.page());
        }
        if (number < 1 || number > all.size()) {
            throw new UsageError("there is no experiment " + number + ": choose from 1 to " + all.size() + ", see "
                    + debrief.page());
        }
        return all.get(number - 1);
    }

    private static Optional<Failure> run(Experiment experiment, LoadedSubject subject, List<String> lines) {
        Binding.bind(subject, SEED);
        Optional<Failure> failure = new MemberGuard(LIMIT)
                .run(() -> lines.addAll(experiment.program().get()));
        if (failure.isEmpty()) {
            subject.endRun();
        } else {
            subject.abandonRun();
        }
        return failure;
    }

    private ExitStatus show(Experiment experiment, List<String> lines) {
        PrintWriter screen = spec.commandLine().getOut();
        screen.print(Terminal.paint(spec).strong("Experiment " + number + ": " + experiment.title()) + "\n\n");
        lines.forEach(line -> screen.print("  " + Harmless.line(line, LINE_CHARS_MAX) + "\n"));
        screen.flush();
        return ExitStatus.OK;
    }

    private ExitStatus showFailure(Subject subject, Failure failure) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("kit: the experiment ended early: " + failure.found());
        err.println("It needs finished code. To see what is missing, run: " + KitCommand.of("grade", subject.lab()));
        return ExitStatus.BELOW;
    }
}
