package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.HiddenSeedOption;
import gossipkit.grading.cli.Options;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.publish.Platform;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit package}. */
@Command(
        name = "package",
        description = "Write the files that a course platform needs to grade with this kit.",
        footer = "How to install them: see grading/docs/PLATFORMS.md.",
        exitCodeList = {"0:written", "2:wrong usage", "4:the kit itself failed"})
final class PackageCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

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

    PackageCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        Platform chosen = Platform.of(platform)
                .orElseThrow(() -> new UsageError("no such platform: " + platform + "; choose from " + Platform.ids()));
        if (hiddenSeed.isGiven() && !chosen.keepsSecrets()) {
            throw new UsageError("learners could read a hidden seed on " + platform + ": grade with kit"
                    + " batch --hidden-seed instead");
        }
        PrintWriter screen = spec.commandLine().getOut();
        chosen.write(equipment.kit(), out, lab.one(), hiddenSeed.secret())
                .forEach(file -> screen.println(out.resolve(file)));
        screen.flush();
        return ExitStatus.OK.code();
    }
}
