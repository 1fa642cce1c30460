package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.lab.Labs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Mutates correct classes, in one {@link PitWorker} for each core. They are processes, because jqwik cannot run two
 * suites in one JVM, and a mutant may fill the heap or hang.
 */
final class PitWorkers {

    private final Queue<PitTarget> waiting;
    private final int total;
    private final BiConsumer<PitTarget, PitResults> results;
    private final Consumer<String> progress;
    private final List<Process> processes = new ArrayList<>();
    private boolean stopped;
    private int classesDone;
    private int mutantsDone;

    /**
     * @param results told about each class that is done, by one thread at a time
     * @param progress told how much is done
     */
    PitWorkers(List<PitTarget> targets, BiConsumer<PitTarget, PitResults> results, Consumer<String> progress) {
        // The largest first, so that no worker starts a long job when the others have finished.
        this.waiting = new ConcurrentLinkedQueue<>(targets.stream()
                .sorted(Comparator.comparingInt(PitWorkers::size).reversed())
                .toList());
        this.total = targets.size();
        this.results = results;
        this.progress = progress;
    }

    private static int size(PitTarget target) {
        return target.sources().files().values().stream()
                .mapToInt(String::length)
                .sum();
    }

    /** @throws GraderFault if a class cannot be mutated, as when it does not pass the checks unchanged */
    @SuppressWarnings("try")
    void run() {
        int count = Math.min(total, Runtime.getRuntime().availableProcessors());
        ExecutorService threads = Executors.newCachedThreadPool();
        CompletionService<Void> workers = new ExecutorCompletionService<>(threads);
        try (ShutdownHook hook = new ShutdownHook(this::stop)) {
            for (int started = 0; started < count; started++) {
                workers.submit(this::serve, null);
            }
            for (int ended = 0; ended < count; ended++) {
                workers.take().get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new GraderFault("PIT crashed: " + e.getCause(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GraderFault("interrupted", e);
        } finally {
            stop();
            threads.shutdown();
        }
    }

    private static List<String> command() {
        List<String> command = new ArrayList<>(ThisJava.command());
        // Thousands of classes are loaded and compiled. A limit among the other options overrides this one.
        command.addAll(1, List.of("-Xmx1g", "-XX:ReservedCodeCacheSize=240m"));
        command.add("-D" + Labs.WHOLE + "=" + Boolean.getBoolean(Labs.WHOLE));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), PitWorker.class.getName()));
        return command;
    }

    private synchronized Process start() {
        if (stopped) {
            throw new GraderFault("PIT was stopped");
        }
        try {
            Process worker = new ProcessBuilder(command())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            processes.add(worker);
            return worker;
        } catch (IOException e) {
            throw new GraderFault("PIT cannot be started: " + e.getMessage(), e);
        }
    }

    private void serve() {
        Process worker = start();
        for (PitTarget target = waiting.poll(); target != null; target = waiting.poll()) {
            PitRun.Stretch stretch = ask(worker, target, 0);
            List<PitMutation> mutations = new ArrayList<>(stretch.mutations());
            while (stretch.hung()) {
                worker.destroyForcibly();
                worker = start();
                stretch = ask(worker, target, mutations.size());
                mutations.addAll(stretch.mutations());
            }
            classDone(target, new PitResults(mutations));
        }
        worker.destroy();
    }

    private PitRun.Stretch ask(Process worker, PitTarget target, int first) {
        Writer jobs = worker.outputWriter(StandardCharsets.UTF_8);
        BufferedReader answers = worker.inputReader(StandardCharsets.UTF_8);
        try {
            jobs.write(WireText.of(new PitWorker.Job(
                            target.lab().id(), target.sources().files(), first)) + "\n");
            jobs.flush();
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                // Java itself may print warnings here.
                if (line.startsWith("{")) {
                    PitWorker.Answer answer = WireText.read(line, PitWorker.Answer.class);
                    if (answer.problem().isPresent()) {
                        throw failure(target, answer.problem().get());
                    } else if (answer.results().isPresent()) {
                        return answer.results().get();
                    }
                    mutantDone();
                }
            }
        } catch (IOException e) {
            throw failure(target, "its process does not answer: " + e.getMessage());
        }
        throw failure(target, "its process has ended; the machine may be out of memory");
    }

    private synchronized void mutantDone() {
        mutantsDone++;
        showProgress();
    }

    private synchronized void classDone(PitTarget target, PitResults found) {
        results.accept(target, found);
        classesDone++;
        showProgress();
    }

    private void showProgress() {
        progress.accept(classesDone + " of " + total + " classes, " + mutantsDone + " mutants");
    }

    private synchronized void stop() {
        stopped = true;
        processes.forEach(Process::destroyForcibly);
    }

    private static GraderFault failure(PitTarget target, String cause) {
        return new GraderFault("PIT failed on the " + target.name() + " of " + target.lab() + ": " + cause);
    }
}
