package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sandboxed batch of different wrong submissions, beside Maven in one handout for each core. */
class MavenBenchmark {

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"true", "page"})
    void time(String rules) throws Exception {
        Path course = folder.resolve("course");
        OutputFolder.writeFile(course.resolve("course.yaml"), "labs: {swim: {rules: " + rules + "}}\n");
        List<String> mutants = KnownMutants.ofGradedTasks(Swim.LAB, new KnownMutants(KitFolder.find()).list()).stream()
                .limit(Sizes.SUBMISSIONS)
                .map(KnownMutant::argument)
                .toList();
        Path submissions = folder.resolve("submissions");
        for (String mutant : mutants) {
            SubjectCopy.asLearners(mutant, Files.createDirectories(submissions.resolve(mutant.replace(':', '-'))));
        }
        Launcher kit = Launcher.current();
        List<Path> handouts = new ArrayList<>();
        for (int core = 0; core < CORES; core++) {
            Path handout = folder.resolve("handout-" + core);
            handouts.add(kit.handout(handout, "--course", course.toString()).root());
        }

        new Comparison<Double>()
                .with("kit batch", () -> batchSeconds(kit, submissions, course))
                .with("mvn -o -q test", () -> mavenSeconds(handouts, mutants))
                .measure(Sizes.ROUNDS)
                .print("Seconds for " + mutants.size() + " submissions, rules: " + rules, Double::doubleValue);
    }

    private double batchSeconds(Launcher kit, Path submissions, Path course) throws Exception {
        Path out = Files.createTempDirectory(folder, "grades");
        MeasuredCommand batch =
                kit.run("batch", submissions.toString(), "--course", course.toString(), "--out", out.toString());
        assertThat(batch.status()).as(batch.output()).isZero();
        return batch.wallSeconds();
    }

    private static double mavenSeconds(List<Path> handouts, List<String> subjects) throws Exception {
        Queue<String> waiting = new ConcurrentLinkedQueue<>(subjects);
        List<Callable<Path>> workers = handouts.stream()
                .<Callable<Path>>map(handout -> () -> testAll(waiting, handout))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(handouts.size());
        try {
            long start = System.nanoTime();
            for (Future<Path> worker : threads.invokeAll(workers)) {
                worker.get();
            }
            return (System.nanoTime() - start) / 1e9;
        } finally {
            threads.shutdownNow();
        }
    }

    private static Path testAll(Queue<String> waiting, Path handout) throws Exception {
        for (String subject = waiting.poll(); subject != null; subject = waiting.poll()) {
            SubjectCopy.asLearners(subject, new KitFolder(handout).exercise(Swim.LAB));
            MeasuredCommand maven = MeasuredCommand.run(handout, "mvn", "-o", "-q", "test");
            assertThat(maven.output()).doesNotContain("COMPILATION ERROR", "Could not resolve");
        }
        return handout;
    }
}
