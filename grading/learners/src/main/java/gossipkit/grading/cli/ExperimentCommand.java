package gossipkit.grading.cli;

import gossipkit.grading.cluster.simulation.MemberGuard;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Binding;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.Experiments.Experiment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kit experiment}: runs one experiment of a lab's debrief on the learner's code. */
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
final class ExperimentCommand extends Subcommand {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final long SEED = 1;
    private static final int LINE_CHARS_MAX = 300;

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The name of the lab, or any SUBJECT of kit grade.")
    private String argument;

    @Parameters(index = "1", paramLabel = "NUMBER", description = "The number of the experiment in DEBRIEF.md.")
    private int number;

    @Mixin
    private IsolationOption isolation;

    @Override
    protected ExitStatus execute() throws Ungradable {
        Subject subject = equipment.subjects().parse(argument);
        SubjectChoice choice = new SubjectChoice(equipment, isolation, Optional.of(subject), terminal.err());
        subject.lab().requireCodeFor("experiment");
        // The lab of a path is known only after its sources are read.
        Experiment experiment = experiment(new Debrief(subject.sources().lab()));
        List<String> lines = new CopyOnWriteArrayList<>();
        Optional<Failure> failure = choice.with(subject, loaded -> run(experiment, loaded, lines));
        return failure.isEmpty() ? show(experiment, lines) : showFailure(subject, failure.get());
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
        Optional<Failure> failure = new MemberGuard(TIME_LIMIT)
                .run(() -> lines.addAll(experiment.program().get()));
        if (failure.isEmpty()) {
            subject.endRun();
        } else {
            subject.abandonRun();
        }
        return failure;
    }

    private ExitStatus show(Experiment experiment, List<String> lines) {
        terminal.print(terminal.paint().strong("Experiment " + number + ": " + experiment.title()) + "\n\n");
        lines.forEach(line -> terminal.print("  " + Harmless.line(line, LINE_CHARS_MAX) + "\n"));
        return ExitStatus.OK;
    }

    private ExitStatus showFailure(Subject subject, Failure failure) {
        terminal.notice("the experiment ended early: " + failure.found());
        terminal.err()
                .println("It needs finished code. To see what is missing, run: "
                        + KitCommand.of("grade", subject.lab()));
        return ExitStatus.BELOW;
    }
}
