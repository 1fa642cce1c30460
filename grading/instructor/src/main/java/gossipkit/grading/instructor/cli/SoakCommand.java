package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.instructor.authoring.Soak;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit soak}: one worker of {@code kit verify --seeds}. It prints a line for each seed. */
@Command(name = "soak", hidden = true, description = "Grade the reference with some seeds, for kit verify.")
final class SoakCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "LAB", description = "The lab.")
    private String lab;

    @Parameters(index = "1", paramLabel = "FIRST", description = "The first seed.")
    private long first;

    @Parameters(index = "2", paramLabel = "COUNT", description = "How many seeds.")
    private int count;

    @Option(names = "--variant", paramLabel = "NAME", description = "Grade this correct variant instead.")
    private Optional<String> variant = Optional.empty();

    SoakCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        Soak soak = new Soak(Labs.of(lab), variant);
        PrintWriter out = spec.commandLine().getOut();
        soak.here(equipment.subjects(), equipment.outcomes(soak.lab()), first, count, line -> {
            out.println(line);
            out.flush();
        });
        return ExitStatus.OK.code();
    }
}
