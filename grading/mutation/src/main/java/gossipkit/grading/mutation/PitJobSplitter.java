package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Splits PIT's mutants of references and variants into jobs for a {@link MutantQueue}, and joins the results. */
final class PitJobSplitter {

    /**
     * A reference with more mutants is split among the workers, since no variant starts until the references are done.
     * Parts are large, because each first grades the unchanged class. Their size does not depend on the number of
     * cores, because which check kills a mutant depends on the earlier mutants of its part.
     */
    private static final int PART_MUTANTS_MAX = 300;

    private final KitFolder kit;
    private final List<Part> parts;
    private final Map<Part, List<PitMutation>> finished = new HashMap<>();
    private final BiConsumer<PitTarget, PitResults> results;

    private record Part(PitTarget target, PitJob job) {}

    /**
     * @param tried gives a target's results so far; none if its mutants are to be tried for the first time
     * @param results receives the results of each finished target, from one thread at a time
     */
    PitJobSplitter(
            Subjects subjects,
            List<PitTarget> targets,
            Function<PitTarget, List<PitMutation>> tried,
            BiConsumer<PitTarget, PitResults> results) {
        this.parts = targets.stream()
                .flatMap(target -> split(target, countMutants(subjects, target), tried.apply(target)))
                .toList();
        this.kit = subjects.kit();
        this.results = results;
    }

    private static int countMutants(Subjects subjects, PitTarget target) {
        try {
            return new PitRun(subjects, target.sources()).mutations().size();
        } catch (Ungradable why) {
            throw PitJob.failure(target.name(), target.lab().id(), why.reason());
        }
    }

    private static Stream<Part> split(PitTarget target, int mutants, List<PitMutation> tried) {
        int count = target.isReference() ? 1 + (mutants - 1) / PART_MUTANTS_MAX : 1;
        return IntStream.range(0, count)
                .mapToObj(index -> new PitJob(
                        target.name(),
                        target.lab().id(),
                        target.sources().files(),
                        mutants * index / count,
                        mutants * (index + 1) / count,
                        tried))
                .map(job -> new Part(target, job));
    }

    /** @throws GraderFault if a class cannot be mutated, as when it does not pass the checks unchanged */
    void run(Progress progress) {
        MutantQueue queue = MutantQueue.withWorkersOnly(kit, progress);
        // The largest first, so that no worker starts a long job when the others have finished.
        parts.stream()
                .sorted(Comparator.comparingInt(part -> -part.job().size()))
                .forEach(part -> queue.add(part.job(), found -> partDone(part, found)));
        queue.drain();
    }

    private void partDone(Part part, List<PitMutation> found) {
        finished.put(part, found);
        List<Part> partsOfTarget = parts.stream()
                .filter(other -> other.target().equals(part.target()))
                .toList();
        if (finished.keySet().containsAll(partsOfTarget)) {
            results.accept(
                    part.target(),
                    new PitResults(partsOfTarget.stream()
                            .map(finished::get)
                            .flatMap(List::stream)
                            .toList()));
        }
    }
}
