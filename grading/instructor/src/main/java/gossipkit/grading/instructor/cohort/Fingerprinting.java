package gossipkit.grading.instructor.cohort;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Takes fingerprints of sources, without the code that everybody was given: some runs of tokens, chosen so that whatever
 * two sources share shows in what is chosen of both.
 */
public final class Fingerprinting {

    /** Shorter runs are alike by chance: the tokens of a line or two. */
    private static final int RUN = 20;

    /**
     * Of so many runs in a row at least one is chosen: whatever is shared of {@code RUN + WINDOW - 1} tokens is seen.
     */
    private static final int WINDOW = 12;

    private static final long PRIME = 1_000_003;

    private final Set<Long> given;

    /** @param given the texts of the starter's files */
    public Fingerprinting(Collection<String> given) {
        this.given = new HashSet<>();
        given.forEach(text -> Arrays.stream(runs(JavaTokens.of(text))).forEach(this.given::add));
    }

    /** The prints of a submission with files of those texts. */
    public Prints of(Collection<String> texts) {
        List<int[]> files = texts.stream().map(JavaTokens::of).toList();
        LongStream all = files.stream().flatMapToLong(tokens -> chosen(runs(tokens)));
        return new Prints(
                all.filter(print -> !given.contains(print)),
                files.stream().mapToLong(Arrays::hashCode).sum());
    }

    /** A hash for each run of {@link #RUN} tokens, in their order. */
    private static long[] runs(int[] tokens) {
        return LongStream.range(0, Math.max(0, tokens.length - RUN + 1))
                .map(start -> hash(tokens, (int) start))
                .toArray();
    }

    private static long hash(int[] tokens, int start) {
        long hash = 0;
        for (int i = start; i < start + RUN; i++) {
            hash = hash * PRIME + tokens[i];
        }
        // The low bits of a product know only the low bits: without this, winnowing would choose by the last token.
        hash ^= hash >>> 32;
        return hash * 0x9E3779B97F4A7C15L;
    }

    /** The least hash of each window. */
    private static LongStream chosen(long[] runs) {
        LongStream.Builder chosen = LongStream.builder();
        for (int start = 0; start == 0 || start + WINDOW <= runs.length; start++) {
            int end = Math.min(start + WINDOW, runs.length);
            Arrays.stream(runs, start, end).min().ifPresent(chosen::add);
        }
        return chosen.build();
    }
}
