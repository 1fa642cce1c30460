package gossipkit.grading.importer.suggest;

import java.util.Comparator;
import java.util.Set;

/** A way in which an argument is unlike all that the tests pass in its place. The exercise may not allow it. */
enum Novelty {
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

    /** How far an input is from the tests' own. */
    enum Distance {
        NEAR,
        EDGE,
        /** Tried only on mutants: if one differs, the reference has code for such input. */
        OUTSIDE,
        /** Never tried. */
        INVALID
    }

    final String text;
    private final Distance distance;

    Novelty(String text, Distance distance) {
        this.text = text;
        this.distance = distance;
    }

    static Distance distanceOf(Set<Novelty> all) {
        return all.stream()
                .map(one -> one.distance)
                .max(Comparator.naturalOrder())
                .orElse(Distance.NEAR);
    }
}
