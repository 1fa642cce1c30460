package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Grades submissions of swim as an instructor would without the kit: with Maven, in one handout for each core. */
record MavenGrader(List<Path> handouts) {

    static final String NAME = "mvn -o -q test";

    static MavenGrader in(Path folder, Launcher kit, Path course) throws IOException, InterruptedException {
        List<Path> handouts = new ArrayList<>();
        for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
            Path handout = folder.resolve("handout-" + core);
            handouts.add(kit.handout(handout, "--course", course.toString()).root());
        }
        return new MavenGrader(handouts);
    }

    double secondsFor(List<String> subjects) throws Exception {
        Queue<String> waiting = new ConcurrentLinkedQueue<>(subjects);
        List<Callable<Path>> workers = handouts.stream()
                .<Callable<Path>>map(handout -> () -> testAll(waiting, handout))
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(handouts.size())) {
            long start = System.nanoTime();
            for (Future<Path> worker : threads.invokeAll(workers)) {
                worker.get();
            }
            return (System.nanoTime() - start) / 1e9;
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
