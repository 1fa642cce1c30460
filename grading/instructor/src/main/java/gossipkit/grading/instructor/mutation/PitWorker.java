package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.WorkerPipe;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** A process of {@link PitWorkers}. */
final class PitWorker {

    private static final int FRAMES_SHOWN = 5;

    /** A correct class to mutate, from the mutant {@code first} up to the one before {@code end}. */
    record Job(String lab, SortedMap<String, String> files, int first, int end) {}

    /** The last answer to a job has results or a problem. The others say only that one more mutant is done. */
    record Answer(Optional<PitRun.Stretch> results, Optional<String> problem) {}

    private PitWorker() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        WorkerPipe pipe = new WorkerPipe(Path.of(arguments[0]));
        pipe.serve(Job.class, job -> answer(job, pipe));
    }

    private static Answer answer(Job job, WorkerPipe pipe) {
        try {
            Lab lab = Labs.of(job.lab());
            PitRun.Stretch results = new PitRun(new Subjects(), new SubjectSources("it", lab, job.files()))
                    .run(
                            CheckCatalogue.of(lab),
                            job.first(),
                            job.end(),
                            (done, total) -> pipe.send(new Answer(Optional.empty(), Optional.empty())));
            return new Answer(Optional.of(results), Optional.empty());
        } catch (Ungradable why) {
            return new Answer(Optional.empty(), Optional.of(why.reason()));
        } catch (GraderFault fault) {
            return new Answer(Optional.empty(), Optional.of(fault.getMessage()));
        } catch (RuntimeException | LinkageError bug) {
            // Nobody reads what a worker prints, and its death would be blamed on memory.
            return new Answer(
                    Optional.empty(),
                    Optional.of(bug + " at "
                            + Stream.of(bug.getStackTrace()).limit(FRAMES_SHOWN).toList()));
        }
    }
}
