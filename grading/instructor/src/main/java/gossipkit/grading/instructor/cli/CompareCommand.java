package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.instructor.batch.Regrade;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kit compare}. */
@Command(
        name = "compare",
        description = "Compare the results of two batches: whose grade has changed, and by which checks.",
        exitCodeList = {"0:no grade has changed", "1:some grades have changed", "2:wrong usage"})
final class CompareCommand extends Subcommand {

    @Parameters(index = "0", paramLabel = "OLD", description = "The folder with the earlier results.")
    private Path older;

    @Parameters(index = "1", paramLabel = "NEW", description = "The folder with the later ones.")
    private Path newer;

    @Override
    protected ExitStatus execute() {
        List<String> changes = Regrade.changes(older, newer);
        Regrade.courses(older, newer).ifPresent(terminal::println);
        changes.forEach(terminal::println);
        terminal.println(changes.isEmpty() ? "no grade has changed" : "changed grades: " + changes.size());
        return changes.isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
    }
}
