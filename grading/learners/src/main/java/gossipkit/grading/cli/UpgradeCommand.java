package gossipkit.grading.cli;

import gossipkit.grading.compat.Upgrade;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit upgrade}: moves and rewrites files that were written for an earlier release. */
@Command(
        name = "upgrade",
        description = "Move and rewrite files that you wrote for an earlier release of the kit, and show each change.",
        exitCodeList = {"0:done", "1:something is left to do by hand", "2:wrong usage", "4:the kit itself failed"})
final class UpgradeCommand extends Subcommand {

    @Parameters(paramLabel = "PATH", arity = "0..*", description = "Files or folders (default: this kit).")
    private List<Path> paths = List.of();

    @Option(names = "--dry-run", description = "Only show the changes.")
    private boolean dryRun;

    @Override
    protected ExitStatus execute() {
        if (paths.isEmpty() && equipment.kit().isInstalled()) {
            throw new UsageError("name the files or folders to upgrade: an installed kit has none of yours");
        }
        boolean done = new Upgrade(equipment.kit(), dryRun, terminal.out()).run(paths);
        return done ? ExitStatus.OK : ExitStatus.BELOW;
    }
}
