package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Grades the reference with many seeds in a row, and says a line for each. */
public final class Soak {

    /** What is said of a seed with which nothing failed. */
    static final String PASSED = "passed";

    private Soak() {}

    /**
     * In this JVM.
     *
     * @param grader of the reference's lab; need not explain failures
     * @param first the first seed
     * @param lines told {@link #PASSED} or what went wrong, seed by seed
     */
    public static void here(Grader grader, LoadedSubject reference, long first, int seeds, Consumer<String> lines) {
        for (long seed = first; seed < first + seeds; seed++) {
            GradeReport report = grader.grade(reference, seed, Optional.empty());
            lines.accept(report.isPerfect() ? PASSED : report.seedText() + ": " + told(report));
        }
    }

    /** Score and bonus, or why there is none, and what failed first. */
    static String told(GradeReport report) {
        String failed = report.allFailures().stream()
                .findFirst()
                .map(check -> ", " + check.id() + " " + check.outcome())
                .orElse("");
        String problem = report.bonusProblem().map(why -> ", " + why).orElse("");
        return report.reason().orElse(report.score() + " and bonus " + report.bonus() + failed + problem);
    }

    /**
     * In one warm JVM for each core: jqwik cannot run concurrently in one JVM.
     *
     * @param lab whose reference
     * @param first the first seed
     * @param progress told about each seed that is done
     * @return what {@link #here} says there
     * @throws GraderFault if a worker died
     */
    static List<String> inWorkers(Lab lab, long first, int seeds, Progress progress) {
        int workers = Math.min(Runtime.getRuntime().availableProcessors(), seeds);
        AtomicInteger done = new AtomicInteger();
        Runnable oneMore = () -> progress.ended(done.incrementAndGet(), seeds);
        ExecutorService readers = Executors.newFixedThreadPool(workers);
        try {
            List<Future<List<String>>> parts = new ArrayList<>();
            for (int worker = 0; worker < workers; worker++) {
                long from = first + (long) seeds * worker / workers;
                long to = first + (long) seeds * (worker + 1) / workers;
                parts.add(readers.submit(() -> part(lab, from, Math.toIntExact(to - from), oneMore)));
            }
            return joined(parts);
        } finally {
            readers.shutdownNow();
        }
    }

    private static List<String> part(Lab lab, long first, int seeds, Runnable oneMore) throws IOException {
        Process worker =
                KitProcess.start(List.of(), List.of("soak", lab.id(), Long.toString(first), Integer.toString(seeds)));
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = worker.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                oneMore.run();
            }
        } finally {
            worker.destroy();
        }
        if (lines.size() != seeds) {
            throw new GraderFault("a worker graded " + lines.size() + " of " + seeds + " seeds and ended");
        }
        return lines;
    }

    private static List<String> joined(List<Future<List<String>>> parts) {
        List<String> all = new ArrayList<>();
        try {
            for (Future<List<String>> part : parts) {
                all.addAll(part.get());
            }
        } catch (ExecutionException e) {
            throw new GraderFault("the soak crashed: " + e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GraderFault("the soak was interrupted", e);
        }
        return all;
    }
}
