package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.HiddenSeedOption;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.instructor.batch.GradeQueue;
import gossipkit.grading.instructor.batch.JobAdoption;
import gossipkit.grading.instructor.batch.LocalGraders;
import gossipkit.grading.instructor.batch.QueueAddress;
import gossipkit.grading.instructor.batch.QueueWorker;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kit worker}. */
@Command(
        name = "worker",
        description = {
            "Grade the submissions that kit batch --queue puts into a database. Run one worker on each machine.",
            "All machines need the same version of the kit. A worker runs until you stop it.",
            "Another worker then grades what it has not finished."
        },
        exitCodeList = {"2:wrong usage, or there is no such database", "130, 143:stopped"})
final class WorkerCommand extends Subcommand {

    /** For the scheduler itself: it looks for work, says that it is alive, and looks for those that are not. */
    private static final int CONNECTIONS_BESIDE = 3;

    @Mixin
    private InstructorOptions.Workers workers;

    @Mixin
    private HiddenSeedOption hiddenSeed;

    @Mixin
    private IsolationOption.Unsafe unsafe;

    @Option(
            names = "--adopt",
            description = "First take over the jobs that wait for another version of the kit or of its checks.")
    private boolean adopt;

    @Override
    @SuppressWarnings("try")
    protected ExitStatus execute() throws InterruptedException {
        QueueAddress address = workers.queue().orElseThrow(() -> new UsageError("--queue JDBC-URL is missing"));
        Optional<Seed> hidden = hiddenSeed.seed();
        unsafe.start(IsolatedSubjects::start, true).close();
        AtomicInteger graded = new AtomicInteger();
        try (GradeQueue open = GradeQueue.open(address, workers.count() + CONNECTIONS_BESIDE);
                ProgressLine progress = terminal.progress("graded");
                LocalGraders pool =
                        BatchWorkerCommand.pool("process", unsafe, workers.count(), () -> tellOfEnd(graded.get()));
                QueueWorker worker = new QueueWorker(
                        open,
                        pool,
                        hidden,
                        QueueWorker.PAUSE,
                        report -> progress.show("" + graded.incrementAndGet()),
                        terminal::notice)) {
            terminal.notice("waiting for submissions at " + address + ", parallel graders: " + workers.count()
                    + "; stop with Ctrl-C");
            terminal.notice("it grades batches with public seeds"
                    + hidden.map(seed -> " and with the seed " + seed)
                            .orElse("; batches with a hidden seed need --hidden-seed"));
            JobAdoption adoption = new JobAdoption(open, terminal::notice);
            if (adopt) {
                adoption.adoptJobs();
            } else {
                adoption.tellOfJobs();
            }
            new CountDownLatch(1).await();
            return ExitStatus.OK;
        }
    }

    private void tellOfEnd(int graded) {
        terminal.err().println();
        terminal.notice("stopped after " + graded + " grades");
    }
}
