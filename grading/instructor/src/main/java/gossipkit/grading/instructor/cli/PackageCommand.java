package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.HiddenSeedOption;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.publish.Platform;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit package}. */
@Command(
        name = "package",
        description = "Write the files that a course platform needs to grade with this kit.",
        footer = "How to install them: see grading/docs/PLATFORMS.md.",
        exitCodeList = {"0:written", "2:wrong usage", "4:the kit itself failed"})
final class PackageCommand extends Subcommand {

    @Parameters(
            paramLabel = "PLATFORM",
            description = "gradescope, classroom50, github, gitlab, vpl (Moodle), or shell.")
    private String platform;

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "Folder for the files.")
    private Path out;

    @Mixin
    private HiddenSeedOption hiddenSeed;

    @Mixin
    private Options.WhichLab lab;

    @Override
    protected ExitStatus execute() {
        Platform chosen = Platform.of(platform);
        if (hiddenSeed.isGiven() && !chosen.keepsSecrets()) {
            throw new UsageError("learners could read a hidden seed on " + platform + ": grade with kit"
                    + " batch --hidden-seed instead");
        }
        chosen.write(equipment.kit(), out, lab.one(), hiddenSeed.secret())
                .forEach(file -> terminal.println(out.resolve(file)));
        if (chosen == Platform.GITHUB || chosen == Platform.GITLAB) {
            terminal.notice("next, commit this file in your handout, and push it");
        }
        return ExitStatus.OK;
    }
}
