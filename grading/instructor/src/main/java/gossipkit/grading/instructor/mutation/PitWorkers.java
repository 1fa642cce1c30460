package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.process.Worker;
import gossipkit.grading.core.process.WorkerPool;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Mutates correct classes, in one {@link PitWorker} for each core. They are processes, because jqwik cannot run two
 * suites in one JVM, and a mutant may fill the heap or hang.
 */
final class PitWorkers {

    /**
     * The variants wait for the references, so workers share a large one. Each part begins with a whole grade. The size
     * is fixed, because which check kills a mutant depends on the mutants before it.
     */
    private static final int PART_MUTANTS_MAX = 300;

    private final KitFolder kit;
    private final List<Part> parts;
    private final Map<Part, List<PitMutation>> finished = new HashMap<>();
    private final BiConsumer<PitTarget, PitResults> results;
    private final Progress progress;
    private int mutantsDone;

    /** The mutants of a class from {@code first} up to the one before {@code end}. */
    private record Part(PitTarget target, int first, int end) {

        int size() {
            return end - first;
        }
    }

    /**
     * @param results told about each class that is done, by one thread at a time
     * @param progress told about each mutant that is done
     */
    PitWorkers(
            Subjects subjects, List<PitTarget> targets, BiConsumer<PitTarget, PitResults> results, Progress progress) {
        // The largest first, so that no worker starts a long job when the others have finished.
        this.parts = targets.stream()
                .flatMap(target -> split(target, countMutants(subjects, target)))
                .sorted(Comparator.comparingInt(Part::size).reversed())
                .toList();
        this.kit = subjects.kit();
        this.results = results;
        this.progress = progress;
    }

    private static int countMutants(Subjects subjects, PitTarget target) {
        try {
            return new PitRun(subjects, target.sources()).mutations().size();
        } catch (Ungradable why) {
            throw failure(target, why.reason());
        }
    }

    private static Stream<Part> split(PitTarget target, int mutants) {
        int count = target.isReference() ? 1 + (mutants - 1) / PART_MUTANTS_MAX : 1;
        return IntStream.range(0, count)
                .mapToObj(index -> new Part(target, mutants * index / count, mutants * (index + 1) / count));
    }

    /** @throws GraderFault if a class cannot be mutated, as when it does not pass the checks unchanged */
    void run() {
        int size = Runtime.getRuntime().availableProcessors();
        try (WorkerPool pool =
                new WorkerPool((number, folder) -> WorkerProgram.of(PitWorker.class, folder, kit), size, () -> {})) {
            WorkerPool.inParallel(size, parts, part -> partDone(part, mutate(part, pool)));
        }
    }

    private List<PitMutation> mutate(Part part, WorkerPool pool) {
        List<PitMutation> mutations = new ArrayList<>();
        try {
            PitRun.Stretch stretch;
            do {
                stretch = pool.withWorker(
                        worker -> ask(worker, part.target(), part.first() + mutations.size(), part.end()));
                mutations.addAll(stretch.mutations());
            } while (stretch.hung());
        } catch (Worker.Died e) {
            throw failure(part.target(), "its process " + e.getMessage() + "; the machine may be out of memory");
        }
        return mutations;
    }

    private PitRun.Stretch ask(Worker worker, PitTarget target, int first, int end) throws Worker.Died {
        worker.send(new PitWorker.Job(target.lab().id(), target.sources().files(), first, end));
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
        progress.ended(mutantsDone, parts.stream().mapToInt(Part::size).sum());
    }

    private synchronized void partDone(Part part, List<PitMutation> found) {
        finished.put(part, found);
        List<Part> ofClass = parts.stream()
                .filter(other -> other.target().equals(part.target()))
                .sorted(Comparator.comparingInt(Part::first))
                .toList();
        if (finished.keySet().containsAll(ofClass)) {
            results.accept(
                    part.target(),
                    new PitResults(ofClass.stream()
                            .map(finished::get)
                            .flatMap(List::stream)
                            .toList()));
        }
    }

    private static GraderFault failure(PitTarget target, String cause) {
        return new GraderFault("PIT failed on the " + target.name() + " of " + target.lab() + ": " + cause);
    }
}
