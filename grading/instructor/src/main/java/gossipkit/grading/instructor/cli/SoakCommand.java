package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.instructor.review.Soak;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit soak}: one worker of {@code kit verify --seeds}. It prints a line for each seed. */
@Command(name = "soak", hidden = true, description = "Grade the reference with some seeds, for kit verify.")
final class SoakCommand extends Subcommand {

    @Parameters(index = "0", paramLabel = "LAB", description = "The lab.")
    private String lab;

    @Parameters(index = "1", paramLabel = "FIRST", description = "The first seed.")
    private long first;

    @Parameters(index = "2", paramLabel = "COUNT", description = "How many seeds.")
    private int count;

    @Option(names = "--variant", paramLabel = "NAME", description = "Grade this correct variant instead.")
    private Optional<String> variant = Optional.empty();

    @Option(names = "--marking", paramLabel = "NAME", description = "Which checks to run.")
    private Marking marking = Marking.RULES;

    @Override
    protected ExitStatus execute() {
        Soak soak = new Soak(
                equipment.subjects(), equipment.outcomes(Labs.whole(lab).with(marking)), first, count);
        soak.here(variant, terminal::println);
        return ExitStatus.OK;
    }
}
