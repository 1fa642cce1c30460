package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How many submissions a minute are graded on all cores. Maven gets fewer of them, since it takes so long. */
class BatchBenchmark {

    private static final int SUBMISSIONS = 40;
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    @TempDir
    private Path folder;

    @Test
    void measure() throws Exception {
        MeasuredCommand.kit("--version"); // builds the kit
        List<String> mutants = new KnownMutants(KitFolder.find())
                .list().stream()
                        .filter(mutant -> mutant.lab().equals(Swim.LAB) && !mutant.bonus())
                        .limit(SUBMISSIONS)
                        .map(mutant -> mutant.argument())
                        .toList();
        for (String mutant : mutants) {
            SubjectCopy.submission(mutant, folder.resolve("submissions").resolve(mutant.replace(':', '-')));
        }
        new Comparison("Submissions a minute on " + CORES + " cores")
                .with("copies with mvn -o -q test", () -> maven(mutants.subList(0, CORES)))
                .with("grading/kit batch --isolation process", () -> batch("process"))
                .with("grading/kit batch --isolation none", () -> batch("none"))
                .print(3);
    }

    private double maven(List<String> subjects) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CORES);
        try {
            long start = System.nanoTime();
            List<Callable<MeasuredCommand>> runs = subjects.stream()
                    .<Callable<MeasuredCommand>>map(subject -> () -> SubjectCopy.mavenTest(subject, folder))
                    .toList();
            for (Future<MeasuredCommand> run : threads.invokeAll(runs)) {
                run.get();
            }
            return subjects.size() * 60e9 / (System.nanoTime() - start);
        } finally {
            threads.shutdownNow();
        }
    }

    private double batch(String isolation) throws Exception {
        String out = folder.resolve("grades-" + System.nanoTime()).toString();
        String submissions = folder.resolve("submissions").toString();
        // All of them are the kit's own: they may run where there is no box.
        MeasuredCommand batch = MeasuredCommand.kit(
                "batch", submissions, "--out", out, "--isolation", isolation, "--unsafe", "--no-mutants");
        assertThat(batch.output()).contains("graded now: " + SUBMISSIONS + ";");
        return SUBMISSIONS * 60 / batch.wallSeconds();
    }
}
