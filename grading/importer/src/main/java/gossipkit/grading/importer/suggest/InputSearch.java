package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.Playback;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Generates inputs for suggested tests by coverage-guided fuzzing of the reference. It varies the tests' own call
 * sequences, the best input for each coverage probe, and inputs that reach the line of a mutant.
 * A <i>probe</i> records that a point in the code was reached. An input's <i>path</i> is the set of its probes.
 */
final class InputSearch {

    private static final int CALLS_PER_ROUND = 8_000;
    private static final int SIZE_PER_ROUND = 200_000;
    private static final long STEPS_PER_ROUND = 5_000_000;
    private static final int BATCHES_PER_ROUND = 40;
    private static final int BATCH_SIZE = 50;

    private final RandomChoices random;
    private final SequenceVariation variation;
    private final ArgumentDomains domains;
    private final ReferenceOracle oracle;
    private final Set<List<Term>> tried = new HashSet<>();
    private final List<FuzzedInput> inputs = new ArrayList<>();
    private final Map<Integer, FuzzedInput> bestByProbe = new TreeMap<>();
    private final Map<BitSet, FuzzedInput> bestByPath = new LinkedHashMap<>();
    private final List<FuzzedInput> exampleInputs;
    private long calls;
    private long size;
    private long steps;

    InputSearch(
            RandomChoices random,
            SequenceVariation variation,
            ArgumentDomains domains,
            ReferenceOracle oracle,
            List<Sequence> examples) {
        this.random = random;
        this.variation = variation;
        this.domains = domains;
        this.oracle = oracle;
        runOnReference(examples);
        exampleInputs = List.copyOf(inputs);
    }

    /** All inputs so far, in the order in which they were found. */
    List<FuzzedInput> inputs() {
        return List.copyOf(inputs);
    }

    /** Adds inputs until a budget of calls, size or steps is spent. Each target has the probes of a line to reach. */
    void round(List<BitSet> targets) {
        long batchSize = Math.min(BATCH_SIZE, 1 + STEPS_PER_ROUND / oracle.stepsMax());
        calls = 0;
        size = 0;
        steps = 0;
        for (int batch = 0;
                batch < BATCHES_PER_ROUND
                        && !exampleInputs.isEmpty()
                        && calls < CALLS_PER_ROUND
                        && size < SIZE_PER_ROUND
                        && steps < STEPS_PER_ROUND;
                batch++) {
            List<List<FuzzedInput>> parentPools = parentPools(targets);
            runOnReference(Stream.generate(() -> variation.vary(
                            random.of(random.of(parentPools)).sequence(),
                            random.of(exampleInputs).sequence()))
                    .limit(batchSize)
                    .toList());
        }
    }

    private List<List<FuzzedInput>> parentPools(List<BitSet> targets) {
        List<FuzzedInput> paths = List.copyOf(bestByPath.values());
        List<List<FuzzedInput>> parentPools = new ArrayList<>(List.of(exampleInputs, paths));
        Set<BitSet> taken = new HashSet<>();
        parentPools.add(bestByProbe.values().stream()
                .filter(input -> taken.add(input.probes()))
                .toList());
        if (!targets.isEmpty()) {
            BitSet target = random.of(targets);
            parentPools.add(paths.stream()
                    .filter(input -> input.probes().intersects(target))
                    .toList());
            parentPools.add(target.stream()
                    .mapToObj(bestByProbe::get)
                    .filter(Objects::nonNull)
                    .toList());
        }
        parentPools.removeIf(List::isEmpty);
        return parentPools;
    }

    private void runOnReference(List<Sequence> candidates) {
        List<Sequence> fresh = candidates.stream()
                .filter(one -> one.length() > 0 && tried.add(one.calls()))
                .filter(one -> InputNovelty.distanceOf(domains.noveltyOf(one)) != InputNovelty.Distance.INVALID)
                .toList();
        for (Playback playback : oracle.answer(fresh)) {
            steps += playback.steps();
            if (playback.sequence().length() > 0) {
                add(FuzzedInput.of(playback.sequence(), domains, playback.probes()));
            }
        }
    }

    private void add(FuzzedInput input) {
        BinaryOperator<FuzzedInput> better = BinaryOperator.minBy(FuzzedInput.BEST_FIRST);
        inputs.add(input);
        calls += input.sequence().length();
        size += input.size();
        bestByPath.merge(input.probes(), input, better);
        input.probes().stream().forEach(probe -> bestByProbe.merge(probe, input, better));
    }
}
