package gossipkit.grading.instructor.batch;

import com.fasterxml.jackson.core.JsonProcessingException;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.result.GradeReport;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A process that grades one submission after another: two lines in for each, a line out. */
final class Worker implements AutoCloseable {

    private static final int SECONDS_TO_DIE = 5;

    /** It ended without an answer, or was killed for want of one: the message says what is known of it. */
    static final class Died extends Exception {

        private static final long serialVersionUID = 1L;

        Died(String message) {
            super(message);
        }
    }

    private final Process process;
    private final TemporaryFolder folder;
    private final BufferedWriter requests;
    private final BufferedReader answers;
    private volatile boolean overdue;

    /**
     * Starts it.
     *
     * @param command what to run
     * @param folder for its temporary files; goes when the worker does
     * @throws GraderFault if it cannot be started
     */
    Worker(List<String> command, TemporaryFolder folder) {
        this.folder = folder;
        ProcessBuilder.Redirect errors = Boolean.getBoolean(Grader.DEBUG_PROPERTY)
                ? ProcessBuilder.Redirect.INHERIT
                : ProcessBuilder.Redirect.DISCARD;
        try {
            process = new ProcessBuilder(command).redirectError(errors).start();
        } catch (IOException e) {
            folder.close();
            throw new GraderFault("a worker cannot be started: " + e.getMessage(), e);
        }
        requests = new BufferedWriter(process.outputWriter(StandardCharsets.UTF_8));
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /**
     * What becomes of a submission.
     *
     * @param seed that of the request, with its number
     * @param limit what it may take at most, by the clock
     * @throws Died if there is none; the worker is of no use any more
     */
    JobResult grade(GradeRequest request, Seed seed, Duration limit) throws Died {
        long start = System.nanoTime();
        CompletableFuture<Void> alarm = new CompletableFuture<Void>().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS);
        alarm.exceptionally(late -> {
            killOverdue();
            return null;
        });
        try {
            requests.write(WireText.of(seed) + "\n" + WireText.of(request) + "\n");
            requests.flush();
            String answer = answers.readLine();
            if (answer == null) {
                throw died(limit);
            }
            if (request.mutants().isPresent()) {
                return WireText.read(answer, TestsGrade.class);
            }
            GradeReport report = WireText.read(answer, GradeReport.class);
            return new TimedReport(report, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        } catch (JsonProcessingException e) {
            throw new Died("said something that is no report");
        } catch (IOException e) {
            throw died(limit);
        } finally {
            alarm.complete(null);
        }
    }

    private void killOverdue() {
        overdue = true;
        kill();
    }

    private Died died(Duration limit) {
        if (overdue) {
            return new Died("did not finish within " + limit.toSeconds() + " s");
        }
        kill();
        return new Died(process.isAlive() ? "does not answer" : "ended with status " + process.exitValue());
    }

    /** Kills it and all that it has started. */
    private void kill() {
        List<ProcessHandle> started = process.descendants().toList();
        process.destroyForcibly();
        started.forEach(ProcessHandle::destroyForcibly);
        awaitEnd(started);
    }

    private void awaitEnd(List<ProcessHandle> started) {
        CompletableFuture<?>[] ends =
                started.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new);
        try {
            process.waitFor(SECONDS_TO_DIE, TimeUnit.SECONDS);
            CompletableFuture.allOf(ends).get(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // They have been killed; some systems leave the dead standing for a while.
        }
    }

    /** Kills it, and clears away what it wrote. */
    @Override
    public void close() {
        kill();
        folder.close();
    }
}
