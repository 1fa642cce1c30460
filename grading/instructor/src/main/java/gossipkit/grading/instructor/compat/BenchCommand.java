package gossipkit.grading.instructor.compat;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.KitFolder;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kit bench}: runs one of the benchmarks of the Maven profile {@code bench}. */
@Command(
        name = "bench",
        hidden = true,
        description = "Measure what a grade costs. Needs the kit's sources and Maven, and takes some minutes.",
        exitCodeList = {"0:measured", "2:wrong usage", "4:it could not be measured"})
public final class BenchCommand extends Subcommand {

    private final KitFolder kit;
    private final String maven;

    @Option(names = "--batch", description = "Instead, measure how many submissions a minute kit batch grades.")
    private boolean batch;

    @Option(names = "--watch", description = "Instead, measure how long kit watch takes from a save to the verdict.")
    private boolean watch;

    @Option(names = "--simulate", description = "Instead, measure how fast the simulator is.")
    private boolean simulate;

    public BenchCommand(KitFolder kit) {
        this(kit, File.separatorChar == '\\' ? "mvn.cmd" : "mvn");
    }

    BenchCommand(KitFolder kit, String maven) {
        this.kit = kit;
        this.maven = maven;
    }

    @Override
    protected ExitStatus execute() {
        List<String> arguments = List.of("-q", "test", "-Pbench", "-Dtest=" + benchmark());
        String mavenCommand = "mvn " + String.join(" ", arguments);
        if (!Files.isDirectory(kit.root().resolve("grading/src/test"))) {
            throw new UsageError("bench needs the kit's sources: in a clone of its repository, run " + mavenCommand);
        }
        terminal.notice("bench is deprecated: use " + mavenCommand);
        int status = run(arguments);
        if (status != 0) {
            throw new GraderFault(mavenCommand + " ended with exit code " + status);
        }
        return ExitStatus.OK;
    }

    private String benchmark() {
        if (Stream.of(batch, watch, simulate).filter(chosen -> chosen).count() > 1) {
            throw new UsageError("choose only one of --batch, --watch and --simulate");
        }
        if (simulate) {
            return "EngineBenchmark";
        }
        if (watch) {
            return "WatchBenchmark";
        }
        return batch ? "BatchBenchmark" : "GradeBenchmark";
    }

    private int run(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(maven, "-B"));
        command.addAll(arguments);
        try {
            return new Program(command)
                    .in(kit.root())
                    .mergingErrors()
                    .relay(Charset.forName(System.getProperty("native.encoding")), terminal::println);
        } catch (IOException e) {
            throw new UsageError("bench cannot run " + maven + ": install Maven 3.8 or newer", e);
        }
    }
}
