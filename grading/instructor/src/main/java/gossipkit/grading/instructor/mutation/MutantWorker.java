package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.WorkerPipe;
import gossipkit.grading.core.search.Subjects;
import java.io.IOException;
import java.nio.file.Path;

/** A process of {@link MutantQueue}. */
final class MutantWorker {

    private MutantWorker() {}

    /** The arguments are a folder for temporary files, the lab, and whether failures are explained. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        WorkerPipe pipe = new WorkerPipe(Path.of(arguments[0]));
        try {
            Subjects subjects = new Subjects();
            SuiteSettings settings =
                    Boolean.parseBoolean(arguments[2]) ? SuiteSettings.explaining() : SuiteSettings.outcomesOnly();
            Grader grader = new Grader(CheckCatalogue.of(Labs.of(arguments[1])), settings);
            MutantRun run = new MutantRun(subjects, grader, FailureRecord.SEED, 1);
            pipe.serve(
                    MutantJob.class, job -> job.runWith(run, subjects.mutants().known(job.mutant())));
        } finally {
            // After a fault, no leftover thread may keep this process alive. The queue repeats the job, and reports it.
            System.exit(1);
        }
    }
}
