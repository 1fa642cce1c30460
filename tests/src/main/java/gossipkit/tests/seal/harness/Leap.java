package gossipkit.tests.seal.harness;

import java.util.Optional;

/**
 * How far a message number in a "seal" history is from the highest accepted number: near it, at the edges of the replay
 * window, around the widths of int and long, or at the ends of the range. Replay tokens hold names or ordinals.
 */
public enum Leap {
    NEXT(0, 1),
    SAME(0, 0),
    ONE_DOWN(0, -1),
    TWO_UP(0, 2),
    TWO_DOWN(0, -2),
    LOWEST_IN_WINDOW(-2, 1),
    JUST_BELOW_WINDOW(-2, 0),
    TWO_BELOW_WINDOW(-2, -1),
    NEARLY_A_WINDOW_UP(2, -1),
    A_WINDOW_UP(2, 0),
    OVER_A_WINDOW_UP(2, 1),
    HALF_A_WINDOW_DOWN(-1, 0),
    HALF_A_WINDOW_UP(1, 0),
    UP_32(0, 32),
    DOWN_32(0, -32),
    UP_64(0, 64),
    DOWN_64(0, -64),
    UP_65(0, 65),
    UP_31_BITS(0, 1L << 31),
    UP_32_BITS(0, 1L << 32),
    DOWN_32_BITS(0, -(1L << 32)),
    TO_THE_LAST(0, Long.MAX_VALUE),
    TO_ZERO(0, -Long.MAX_VALUE);

    private final int halfWindows;
    private final long offset;

    /** The distance is {@code halfWindows * window / 2 + offset}. The result stays within 0 and Long.MAX_VALUE. */
    Leap(int halfWindows, long offset) {
        this.halfWindows = halfWindows;
        this.offset = offset;
    }

    long from(long highest, int window) {
        long step = halfWindows * window / 2 + offset;
        return step > Long.MAX_VALUE - highest ? Long.MAX_VALUE : Math.max(0, highest + step);
    }

    Optional<String> description() {
        if (compareTo(UP_31_BITS) < 0) {
            return Optional.empty();
        }
        return Optional.of(
                switch (this) {
                    case TO_THE_LAST -> "the number Long.MAX_VALUE";
                    case TO_ZERO -> "the number 0";
                    default -> "numbers whose distance does not fit into an int";
                });
    }
}
