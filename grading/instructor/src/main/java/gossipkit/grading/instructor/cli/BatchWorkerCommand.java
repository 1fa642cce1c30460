package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.WorkerPipe;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.batch.BatchWorker;
import gossipkit.grading.instructor.batch.LocalGraders;
import gossipkit.grading.instructor.exam.TestsWorker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kit batch-worker}: one grading process of {@code kit batch}. */
@Command(name = "batch-worker", hidden = true, description = "Grade what standard input says, for kit batch.")
final class BatchWorkerCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "For temporary files; deleted at the end.")
    private Path temporary;

    @Mixin
    private IsolationOption isolation;

    /**
     * A pool of such processes.
     *
     * @param mode where submissions run
     * @param unsafe whether they may run where nothing hides the kit from them
     */
    static LocalGraders pool(String mode, IsolationOption.Unsafe unsafe, int size, Runnable interrupted) {
        return new LocalGraders(folder -> commandLine(folder, mode, unsafe), size, LocalGraders.LIMIT, interrupted);
    }

    private static List<String> commandLine(Path temporary, String mode, IsolationOption.Unsafe unsafe) {
        List<String> flags = List.of(
                "-Djava.io.tmpdir=" + temporary,
                // Standard output is for answers.
                "-XX:+DisplayVMOutputToStderr");
        List<String> arguments = new ArrayList<>(List.of("batch-worker", temporary.toString(), "--isolation", mode));
        if (unsafe.isGiven()) {
            arguments.add(IsolationOption.Unsafe.NAME);
        }
        return KitProcess.command(flags, arguments);
    }

    /** How a command line says where submissions run. */
    static String mode(IsolationOption isolation) {
        return isolation.insideGrader() ? "none" : "process";
    }

    @Override
    protected ExitStatus execute() throws IOException, InterruptedException {
        WorkerPipe pipe = new WorkerPipe(temporary);
        worker().serve(pipe);
        return ExitStatus.OK;
    }

    private IsolatedTests sandboxForTests() {
        IsolatedTests isolated = IsolatedTests.start();
        isolation.unsafe().check(isolated.box(), true);
        return isolated;
    }

    private BatchWorker worker() {
        Map<String, Grader> made = new HashMap<>();
        Function<Lab, Grader> graders = lab -> made.computeIfAbsent(
                lab + " " + lab.java() + lab.marking() + lab.terms().dropped(), first -> equipment.grader(lab));
        TestsWorker tests = new TestsWorker(equipment.kit(), this::sandboxForTests);
        if (isolation.insideGrader()) {
            return new BatchWorker(equipment.loader(), Isolation.NONE, graders, tests::grade);
        }
        try {
            IsolatedSubjects isolated = isolation.unsafe().start(equipment.isolated(), true);
            return new BatchWorker(isolated::load, isolated.isolation(), graders, tests::grade);
        } catch (GraderFault | UsageError cannotStart) {
            // Nobody reads what a worker prints: only a report brings the cause, a full disk say, to the user.
            SubjectLoader failing = sources -> {
                throw new GraderFault(cannotStart.getMessage(), cannotStart);
            };
            return new BatchWorker(failing, Isolation.NONE, graders, tests::grade);
        }
    }
}
