package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.process.WorkerPipe;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The main class of a child JVM of {@link MutantQueue}. It runs checks on written mutants and on PIT's mutants. */
final class MutantWorker {

    private static final int FRAMES_SHOWN = 5;

    private final WorkerPipe pipe;
    private final Subjects subjects = new Subjects();
    /** All written mutants of a queue are of one lab, so they share this run. */
    private MutantRun run;

    /** Exactly one of the two jobs is present. */
    record Request(Optional<MutantJob> written, Optional<PitJob> pit) {}

    /** The last answer to a request has the result of its job, or a problem. */
    record Answer(Optional<MutantFailures> written, Optional<PitRun.Stretch> pit, Optional<String> problem) {

        /** A progress message, sent after each mutant and before the job's result. */
        static final Answer MUTANT_DONE = new Answer(Optional.empty(), Optional.empty(), Optional.empty());

        static Answer failed(String problem) {
            return new Answer(Optional.empty(), Optional.empty(), Optional.of(problem));
        }
    }

    private MutantWorker(WorkerPipe pipe) {
        this.pipe = pipe;
    }

    static Program program(KitFolder kit, Path temporary) {
        List<String> command = new ArrayList<>(ThisJava.command());
        // Thousands of classes are loaded and compiled. These limits come first, so inherited options override them.
        command.addAll(1, List.of("-Xmx1g", "-XX:ReservedCodeCacheSize=240m"));
        // Standard output is for answers.
        command.addAll(List.of("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Djava.io.tmpdir=" + temporary));
        command.addAll(InheritedSettings.flags(kit.root()));
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), MutantWorker.class.getName(), temporary.toString()));
        return new Program(command);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        WorkerPipe pipe = new WorkerPipe(Path.of(arguments[0]));
        try {
            pipe.serve(Request.class, new MutantWorker(pipe)::answer);
        } finally {
            // After an error, no leftover thread may keep this process alive.
            System.exit(1);
        }
    }

    private Answer answer(Request request) {
        try {
            return request.pit().isPresent()
                    ? runPit(request.pit().get())
                    : runWritten(request.written().orElseThrow());
        } catch (Ungradable why) {
            return Answer.failed(why.reason());
        } catch (GraderFault fault) {
            return Answer.failed(fault.getMessage());
        } catch (RuntimeException | LinkageError bug) {
            // Send the error as an answer: a worker's output is not shown, and a crash is reported as lack of memory.
            return Answer.failed(bug + " at "
                    + Stream.of(bug.getStackTrace()).limit(FRAMES_SHOWN).toList());
        }
    }

    private Answer runPit(PitJob job) throws Ungradable {
        PitRun.Stretch found = job.run((done, total) -> pipe.send(Answer.MUTANT_DONE));
        return new Answer(Optional.empty(), Optional.of(found), Optional.empty());
    }

    private Answer runWritten(MutantJob job) {
        KnownMutant mutant = subjects.mutants().known(job.mutant());
        if (run == null) {
            SuiteSettings settings = job.explains() ? SuiteSettings.explaining() : SuiteSettings.outcomesOnly();
            run = new MutantRun(
                    subjects, new Grader(CheckCatalogue.of(Labs.whole(job.lab())), settings), FailureRecord.SEED, 1);
        }
        MutantFailures found = job.runWith(run, mutant);
        pipe.send(Answer.MUTANT_DONE);
        return new Answer(Optional.of(found), Optional.empty(), Optional.empty());
    }
}
