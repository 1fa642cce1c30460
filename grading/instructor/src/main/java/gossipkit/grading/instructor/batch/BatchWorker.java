package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The other end of a {@link Worker}: reads submissions, answers reports, and goes when the coordinator has gone. */
public final class BatchWorker {

    /** Names no submission: what is identical is graded once, and gets its names afterwards. */
    static final String NAME = "submission";

    private final SubjectLoader loader;
    private final Isolation isolation;
    private final Function<Lab, Grader> graders;
    private final BiFunction<GradeRequest, Seed, TestsGrade> tests;

    /**
     * @param loader loads submissions
     * @param isolation where they run
     * @param graders grades them, by the lab
     * @param tests grades learners' own tests
     */
    public BatchWorker(
            SubjectLoader loader,
            Isolation isolation,
            Function<Lab, Grader> graders,
            BiFunction<GradeRequest, Seed, TestsGrade> tests) {
        this.loader = loader;
        this.isolation = isolation;
        this.graders = graders;
        this.tests = tests;
    }

    /** When this process ends, what it has started ends too, and its temporary files go: also without coordinator. */
    public static void clearUpAtExit(Path folder) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            new TemporaryFolder(folder).close();
        }));
    }

    /** Grades what comes in; never returns, since the process ends with its input, even in the middle of a grade. */
    public void serve(InputStream in, PrintStream out) throws InterruptedException, IOException {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Thread reader = new Thread(() -> read(in, lines), "requests");
        reader.setDaemon(true);
        reader.start();
        while (true) {
            Seed seed = WireText.read(lines.take(), Seed.class);
            GradeRequest request = WireText.read(lines.take(), GradeRequest.class);
            out.println(WireText.of(
                    request.mutants().isPresent() ? tests.apply(request, seed) : grade(request, seed.value())));
            out.flush();
        }
    }

    private static void read(InputStream in, BlockingQueue<String> lines) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            reader.lines().forEach(lines::add);
        } catch (IOException | RuntimeException e) {
            // The coordinator has gone without closing the pipe.
        }
        System.exit(0);
    }

    private GradeReport grade(GradeRequest request, long seed) {
        Lab lab = request.labToGrade();
        Grader grader = graders.apply(lab);
        try (LoadedSubject subject = loader.load(new SubjectSources(NAME, lab, request.files()))) {
            return grader.grade(subject, seed, Optional.empty());
        } catch (Ungradable why) {
            return grader.ungradable(why, isolation, seed, Optional.empty());
        } catch (GraderFault fault) {
            Ungradable why = new Ungradable(Verdict.GRADER_ERROR, NAME, fault.getMessage());
            return grader.ungradable(why, isolation, seed, Optional.empty());
        }
    }
}
