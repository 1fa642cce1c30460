package gossipkit.grading.importer.suggest;

import java.util.Comparator;
import java.util.Set;

/**
 * A way in which a generated argument differs from all values that the lab's tests pass in the same position. The
 * instructions may not allow such a value, so suggested tests with little novelty are preferred.
 */
enum InputNovelty {
    EMPTY("an empty value", Distance.EDGE),
    SMALLER("a smaller number", Distance.EDGE),
    LARGER("a larger number", Distance.EDGE),
    DUPLICATES("duplicates", Distance.EDGE),
    UNSORTED("unsorted numbers", Distance.EDGE),
    PATTERN("another pattern of characters", Distance.EDGE),
    NULL("null in another place", Distance.OUTSIDE),
    NEGATIVE("a negative number", Distance.OUTSIDE),
    CHARACTER("a new character", Distance.OUTSIDE),
    WORD("a new word", Distance.OUTSIDE),
    MALFORMED("another shape", Distance.INVALID);

    /** How unlike the inputs of the lab's tests a generated input is, from least to most. */
    enum Distance {
        NEAR,
        EDGE,
        /** Tried only on mutants. If a mutant differs on such an input, the reference has code to handle it. */
        OUTSIDE,
        /** Never tried. */
        INVALID
    }

    final String text;
    private final Distance distance;

    InputNovelty(String text, Distance distance) {
        this.text = text;
        this.distance = distance;
    }

    static Distance distanceOf(Set<InputNovelty> all) {
        return all.stream()
                .map(one -> one.distance)
                .max(Comparator.naturalOrder())
                .orElse(Distance.NEAR);
    }
}
