package gossipkit.tests.swim.history;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The forms of a move that does something many times. */
final class Counts {

    /** A report mentions a count above this. To try more single steps than this would take long. */
    private static final int USUAL_MAX = 20;

    private Counts() {}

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

    /** @param part the single step with that index */
    static List<Move> parts(int count, IntFunction<Move> part) {
        return count > USUAL_MAX
                ? List.of()
                : IntStream.range(0, count).mapToObj(part).toList();
    }

    static Optional<String> many(int count, String things) {
        return Optional.of(count + " " + things).filter(text -> count > USUAL_MAX);
    }
}
