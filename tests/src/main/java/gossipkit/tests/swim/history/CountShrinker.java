package gossipkit.tests.swim.history;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Shrinks a {@link Move} that repeats something many times, and describes its count for the report. */
final class CountShrinker {

    /** A larger count is named in the report, and is not split into single steps, which would take too long. */
    private static final int USUAL_MAX = 20;

    private CountShrinker() {}

    /** The move with smaller counts: 1, and then ever closer to its own, as in a binary search. */
    static List<Move> fewer(int count, IntFunction<Move> move) {
        IntStream closer =
                IntStream.iterate(count / 2, less -> less > 0, less -> less / 2).map(less -> count - less);
        return IntStream.concat(IntStream.of(1), closer)
                .filter(smaller -> smaller < count)
                .distinct()
                .mapToObj(move)
                .toList();
    }

    static List<Move> parts(int count, IntFunction<Move> part) {
        return count > USUAL_MAX
                ? List.of()
                : IntStream.range(0, count).mapToObj(part).toList();
    }

    static Optional<String> many(int count, String things) {
        return Optional.of(count + " " + things).filter(text -> count > USUAL_MAX);
    }
}
