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
 */
final class InputSearch {

    private static final int CALLS_OF_ROUND = 8_000;
    private static final int SIZE_OF_ROUND = 200_000;
    private static final long STEPS_OF_ROUND = 5_000_000;
    private static final int BATCHES_OF_ROUND = 40;
    private static final int BATCH_SIZE = 50;

    private final RandomChoices dice;
    private final SequenceVariation variation;
    private final ArgumentDomains domains;
    private final ReferenceOracle oracle;
    private final Set<List<Term>> tried = new HashSet<>();
    private final List<FuzzedInput> inputs = new ArrayList<>();
    private final Map<Integer, FuzzedInput> bestByProbe = new TreeMap<>();
    private final Map<BitSet, FuzzedInput> bestByPath = new LinkedHashMap<>();
    private final List<FuzzedInput> seeds;
    private long calls;
    private long size;
    private long steps;

    InputSearch(
            RandomChoices dice,
            SequenceVariation variation,
            ArgumentDomains domains,
            ReferenceOracle oracle,
            List<Sequence> examples) {
        this.dice = dice;
        this.variation = variation;
        this.domains = domains;
        this.oracle = oracle;
        play(examples);
        seeds = List.copyOf(inputs);
    }

    /** All inputs so far, in the order in which they were found. */
    List<FuzzedInput> inputs() {
        return List.copyOf(inputs);
    }

    /** Adds inputs until a budget of calls, size or steps is spent. Each target has the probes of a line to reach. */
    void round(List<BitSet> targets) {
        long batchSize = Math.min(BATCH_SIZE, 1 + STEPS_OF_ROUND / oracle.stepsMax());
        calls = 0;
        size = 0;
        steps = 0;
        for (int batch = 0;
                batch < BATCHES_OF_ROUND
                        && !seeds.isEmpty()
                        && calls < CALLS_OF_ROUND
                        && size < SIZE_OF_ROUND
                        && steps < STEPS_OF_ROUND;
                batch++) {
            List<List<FuzzedInput>> pools = pools(targets);
            play(Stream.generate(() -> variation.vary(
                            dice.of(dice.of(pools)).sequence(), dice.of(seeds).sequence()))
                    .limit(batchSize)
                    .toList());
        }
    }

    private List<List<FuzzedInput>> pools(List<BitSet> targets) {
        List<FuzzedInput> paths = List.copyOf(bestByPath.values());
        List<List<FuzzedInput>> pools = new ArrayList<>(List.of(seeds, paths));
        Set<BitSet> taken = new HashSet<>();
        pools.add(bestByProbe.values().stream()
                .filter(input -> taken.add(input.probes()))
                .toList());
        if (!targets.isEmpty()) {
            BitSet target = dice.of(targets);
            pools.add(paths.stream()
                    .filter(input -> input.probes().intersects(target))
                    .toList());
            pools.add(target.stream()
                    .mapToObj(bestByProbe::get)
                    .filter(Objects::nonNull)
                    .toList());
        }
        pools.removeIf(List::isEmpty);
        return pools;
    }

    private void play(List<Sequence> candidates) {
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
