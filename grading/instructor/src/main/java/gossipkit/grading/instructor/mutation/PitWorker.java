package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;

/** A process of {@link PitWorkers}. It reads a job from each line of its input, and answers with lines of JSON. */
final class PitWorker {

    private final PrintStream out =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final Subjects subjects = new Subjects();

    /** A correct class to mutate, from the mutant with that number on. */
    record Job(String lab, SortedMap<String, String> files, int first) {}

    /** The last answer to a job has results or a problem. The others say only that one more mutant is done. */
    record Answer(Optional<PitRun.Stretch> results, Optional<String> problem) {}

    private PitWorker() {}

    public static void main(String[] arguments) throws IOException {
        PitWorker worker = new PitWorker();
        BufferedReader jobs = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = jobs.readLine(); line != null; line = jobs.readLine()) {
            worker.send(worker.answer(WireText.read(line, Job.class)));
        }
        // The thread of a mutant that hangs would keep the process alive.
        System.exit(0);
    }

    private Answer answer(Job job) {
        Lab lab = Labs.of(job.lab());
        try {
            PitRun.Stretch results = new PitRun(subjects, new SubjectSources("it", lab, job.files()))
                    .run(
                            CheckCatalogue.of(lab),
                            job.first(),
                            (done, total) -> send(new Answer(Optional.empty(), Optional.empty())));
            return new Answer(Optional.of(results), Optional.empty());
        } catch (Ungradable why) {
            return new Answer(Optional.empty(), Optional.of(why.reason()));
        } catch (GraderFault fault) {
            return new Answer(Optional.empty(), Optional.of(fault.getMessage()));
        }
    }

    private void send(Answer answer) {
        out.println(WireText.of(answer));
        if (out.checkError()) {
            // The kit has been killed, so nobody waits for the rest.
            System.exit(1);
        }
    }
}
