package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds a minimal test to suggest for each surviving mutant. Mutants are trusted, so they share one process. */
final class SurvivorSearch {

    private final List<TestSuggester.Mutant> mutants;
    private final SequenceProcess process;
    private final DifferenceSearch search;
    private final List<BitSet> probesByMutant = new ArrayList<>();
    private final SortedMap<Integer, FuzzedInput> witnesses = new TreeMap<>();

    SurvivorSearch(
            List<TestSuggester.Mutant> mutants,
            List<Failure.Place> lineOfProbe,
            SequenceProcess process,
            DifferenceSearch search) {
        this.mutants = mutants;
        this.process = process;
        this.search = search;
        for (TestSuggester.Mutant mutant : mutants) {
            probesByMutant.add(IntStream.range(0, lineOfProbe.size())
                    .filter(probe -> lineOfProbe.get(probe).equals(mutant.place()))
                    .collect(BitSet::new, BitSet::set, BitSet::or));
        }
    }

    /** The coverage probes on the line of each mutant that has no test yet, or only a test with unusual input. */
    List<BitSet> targets() {
        return unsolvedMutants().mapToObj(probesByMutant::get).toList();
    }

    private IntStream unsolvedMutants() {
        return IntStream.range(0, mutants.size())
                .filter(mutant -> distanceOf(mutant).compareTo(InputNovelty.Distance.EDGE) > 0);
    }

    /** How unusual the input of the mutant's test is. Without a test it is INVALID, so that any test is better. */
    private InputNovelty.Distance distanceOf(int mutant) {
        return witnesses.containsKey(mutant) ? witnesses.get(mutant).distance() : InputNovelty.Distance.INVALID;
    }

    /** Tries new inputs, which come best first, on the mutants whose line they reach. */
    void tryInputs(List<FuzzedInput> inputs, Predicate<Sequence> variantsPass) {
        for (int mutant : unsolvedMutants().toArray()) {
            BitSet line = probesByMutant.get(mutant);
            List<FuzzedInput> reaching = inputs.stream()
                    .filter(input -> line.isEmpty() || input.probes().intersects(line))
                    .filter(input -> input.distance().compareTo(distanceOf(mutant)) < 0)
                    .toList();
            if (reaching.isEmpty()) {
                continue;
            }
            process.use(mutants.get(mutant).classes());
            List<SequenceComparison> answers = search.scan(reaching);
            List<FuzzedInput> differing = IntStream.range(0, answers.size())
                    .filter(index -> answers.get(index).differs())
                    .mapToObj(index -> search.upTo(reaching.get(index), answers.get(index)))
                    .toList();
            search.witness(differing, variantsPass).ifPresent(test -> witnesses.put(mutant, test));
        }
    }

    Collection<FuzzedInput> witnesses() {
        return witnesses.values();
    }

    /** Each mutant's answers to the tests, by the mutant's index. A list is shorter if the process was lost. */
    SortedMap<Integer, List<SequenceComparison>> answers(List<FuzzedInput> tests) {
        SortedMap<Integer, List<SequenceComparison>> answers = new TreeMap<>();
        for (int mutant = 0; mutant < mutants.size(); mutant++) {
            process.use(mutants.get(mutant).classes());
            answers.put(mutant, search.answers(tests, Integer.MAX_VALUE));
        }
        return answers;
    }
}
