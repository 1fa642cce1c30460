package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Term;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Set;

/**
 * An input that the fuzzer for suggested tests has found: a sequence of calls with the reference's answers.
 *
 * @param size how long the sequence is to read; smaller inputs make better tests
 * @param probes the points in the reference's code that the sequence reaches, by the number of their coverage probe
 */
record FuzzedInput(
        Sequence sequence, Set<InputNovelty> novelty, InputNovelty.Distance distance, int size, BitSet probes) {

    /** The inputs that are most like the tests' own come first, and among these the smallest. */
    static final Comparator<FuzzedInput> BEST_FIRST =
            Comparator.comparing(FuzzedInput::distance).thenComparingInt(FuzzedInput::size);

    private static final int SIZE_PER_NODE = 3;

    static FuzzedInput of(Sequence sequence, ArgumentDomains domains, BitSet probes) {
        Set<InputNovelty> novelty = domains.noveltyOf(sequence);
        int size = sequence.calls().stream()
                .flatMap(Term::nodes)
                .mapToInt(FuzzedInput::sizeOf)
                .sum();
        return new FuzzedInput(sequence, novelty, InputNovelty.distanceOf(novelty), size, probes);
    }

    private static int sizeOf(Term node) {
        return SIZE_PER_NODE
                + (node.kind() == Term.Kind.LITERAL && !node.isFloatingPoint()
                        ? node.text().length()
                        : 0);
    }
}
