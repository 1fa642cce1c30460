package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Grades a right solution with many seeds in a row, and says a line for each.
 *
 * @param variant the name of one of the lab's correct variants; empty for the reference
 */
public record Soak(Lab lab, Optional<String> variant) {

    /** What is said of a seed with which nothing failed. */
    static final String PASSED = "passed";

    /** A right solution must fit so many times into each limit of steps. */
    private static final int HEADROOM = 5;

    /**
     * In this JVM.
     *
     * @param grader of the lab; need not explain failures
     * @param first the first seed
     * @param lines told {@link #PASSED} or what went wrong, seed by seed
     */
    public void here(Subjects subjects, Grader grader, long first, int seeds, Consumer<String> lines) {
        LoadedSubject subject = load(subjects);
        for (long seed = first; seed < first + seeds; seed++) {
            GradeReport report = grader.grade(subject, seed, Optional.empty());
            Optional<String> flaw = passes(report) ? nearLimit(subject.budget()) : Optional.of(told(report));
            lines.accept(
                    flaw.map(text -> report.header().seedText() + ": " + text).orElse(PASSED));
        }
    }

    /** Learners write slower classes than any variant, and must still stay within the limits. */
    static Optional<String> nearLimit(Budget used) {
        return nearLimit("one call", used.stepsOfCallMax(), Limits.STEPS_OF_CALL)
                .or(() -> nearLimit("the grade", used.stepsOfGrade(), Limits.STEPS_OF_GRADE));
    }

    private static Optional<String> nearLimit(String what, long steps, long limit) {
        return steps * HEADROOM <= limit
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT, "%s took %,d steps, more than a fifth of the limit of %,d", what, steps, limit));
    }

    private LoadedSubject load(Subjects subjects) {
        return Ungradable.orFault(() -> subjects.load(
                variant.isEmpty()
                        ? subjects.reference(lab).sources()
                        : subjects.find(subjects.kit().variants(lab).resolve(variant.get()))));
    }

    /** A variant need not have the bonus. */
    private boolean passes(GradeReport report) {
        boolean full = variant.isEmpty()
                ? report.isPerfect()
                : report.passed() && report.score().equals(Points.of(report.maxScore()));
        return full && report.guarantees().stream().allMatch(CheckReport::passed);
    }

    /** Score and bonus, or why there is none, and what failed first. */
    static String told(GradeReport report) {
        String failed = Stream.concat(report.allFailures().stream(), report.guarantees().stream())
                .filter(check -> !check.passed())
                .findFirst()
                .map(check -> ", " + check.id() + " " + check.outcome())
                .orElse("");
        String problem = report.bonusProblem().map(why -> ", " + why).orElse("");
        return report.reason().orElse(report.score() + " and bonus " + report.bonus() + failed + problem);
    }

    /**
     * In one warm JVM for each core: jqwik cannot run concurrently in one JVM.
     *
     * @param first the first seed
     * @param progress told about each seed that is done
     * @return what {@link #here} says there
     * @throws GraderFault if a worker died
     */
    List<String> inWorkers(long first, int seeds, Progress progress) {
        int workers = Math.min(Runtime.getRuntime().availableProcessors(), seeds);
        AtomicInteger done = new AtomicInteger();
        Runnable oneMore = () -> progress.ended(done.incrementAndGet(), seeds);
        ExecutorService readers = Executors.newFixedThreadPool(workers);
        try {
            List<Future<List<String>>> parts = new ArrayList<>();
            for (int worker = 0; worker < workers; worker++) {
                long from = first + (long) seeds * worker / workers;
                long to = first + (long) seeds * (worker + 1) / workers;
                parts.add(readers.submit(() -> part(from, Math.toIntExact(to - from), oneMore)));
            }
            return joined(parts);
        } finally {
            readers.shutdownNow();
        }
    }

    private List<String> part(long first, int seeds, Runnable oneMore) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("soak", lab.id(), Long.toString(first), Integer.toString(seeds)));
        variant.ifPresent(name -> command.add("--variant=" + name));
        Process worker = KitProcess.start(List.of(), command);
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
