package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.instructor.batch.Regrade;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit compare}. */
@Command(
        name = "compare",
        description = "Compare the results of two batches: whose grade has changed, and by which checks.",
        exitCodeList = {"0:no grade has changed", "1:some grades have changed", "2:wrong usage"})
final class CompareCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "OLD", description = "The folder with the earlier results.")
    private Path older;

    @Parameters(index = "1", paramLabel = "NEW", description = "The folder with the later ones.")
    private Path newer;

    @Override
    public Integer call() {
        List<String> changes = Regrade.changes(older, newer);
        PrintWriter screen = spec.commandLine().getOut();
        Regrade.courses(older, newer).ifPresent(screen::println);
        changes.forEach(screen::println);
        screen.println(changes.isEmpty() ? "no grade has changed" : "changed grades: " + changes.size());
        screen.flush();
        return (changes.isEmpty() ? ExitStatus.OK : ExitStatus.BELOW).code();
    }
}
