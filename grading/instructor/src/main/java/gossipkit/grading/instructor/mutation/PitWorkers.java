package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.process.StoppedException;
import gossipkit.grading.core.process.Worker;
import gossipkit.grading.core.process.WorkerPool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Mutates correct classes, in one {@link PitWorker} for each core. They are processes, because jqwik cannot run two
 * suites in one JVM, and a mutant may fill the heap or hang.
 */
final class PitWorkers {

    private final List<PitTarget> targets;
    private final BiConsumer<PitTarget, PitResults> results;
    private final Consumer<String> progress;
    private int classesDone;
    private int mutantsDone;

    /**
     * @param results told about each class that is done, by one thread at a time
     * @param progress told how much is done
     */
    PitWorkers(List<PitTarget> targets, BiConsumer<PitTarget, PitResults> results, Consumer<String> progress) {
        // The largest first, so that no worker starts a long job when the others have finished.
        this.targets = targets.stream()
                .sorted(Comparator.comparingInt(PitWorkers::size).reversed())
                .toList();
        this.results = results;
        this.progress = progress;
    }

    private static int size(PitTarget target) {
        return target.sources().files().values().stream()
                .mapToInt(String::length)
                .sum();
    }

    /** @throws GraderFault if a class cannot be mutated, as when it does not pass the checks unchanged */
    void run() {
        int size = Runtime.getRuntime().availableProcessors();
        try (WorkerPool pool = new WorkerPool((number, folder) -> new Program(command(folder)), size, () -> {})) {
            WorkerPool.inParallel(size, targets, target -> classDone(target, mutate(target, pool)));
        } catch (StoppedException e) {
            throw new GraderFault("PIT was stopped", e);
        }
    }

    private static List<String> command(Path temporary) {
        List<String> command = new ArrayList<>(ThisJava.command());
        // Thousands of classes are loaded and compiled. A limit among the other options overrides this one.
        command.addAll(1, List.of("-Xmx1g", "-XX:ReservedCodeCacheSize=240m"));
        // Standard output is for answers.
        command.addAll(List.of("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Djava.io.tmpdir=" + temporary));
        command.addAll(InheritedSettings.flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), PitWorker.class.getName()));
        command.add(temporary.toString());
        return command;
    }

    private PitResults mutate(PitTarget target, WorkerPool pool) {
        List<PitMutation> mutations = new ArrayList<>();
        try {
            PitRun.Stretch stretch;
            do {
                stretch = pool.withWorker(worker -> ask(worker, target, mutations.size()));
                mutations.addAll(stretch.mutations());
            } while (stretch.hung());
        } catch (Worker.Died e) {
            throw failure(target, "its process " + e.getMessage() + "; the machine may be out of memory");
        }
        return new PitResults(mutations);
    }

    private PitRun.Stretch ask(Worker worker, PitTarget target, int first) throws Worker.Died {
        worker.send(new PitWorker.Job(target.lab().id(), target.sources().files(), first));
        while (true) {
            PitWorker.Answer answer = worker.receive(PitWorker.Answer.class);
            if (answer.problem().isPresent()) {
                throw failure(target, answer.problem().get());
            }
            if (answer.results().isPresent()) {
                PitRun.Stretch stretch = answer.results().get();
                if (stretch.hung()) {
                    worker.kill();
                }
                return stretch;
            }
            mutantDone();
        }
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
        progress.accept(classesDone + " of " + targets.size() + " classes, " + mutantsDone + " mutants");
    }

    private static GraderFault failure(PitTarget target, String cause) {
        return new GraderFault("PIT failed on the " + target.name() + " of " + target.lab() + ": " + cause);
    }
}
