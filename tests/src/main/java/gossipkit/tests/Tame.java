package gossipkit.tests;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Offers ordinary (tame) names and numbers in place of {@link Awkward} ones, to shrink a failing history. */
public final class Tame {

    private static final int NAME_CHARS_MAX = 20;

    private Tame() {}

    /** Candidates from {@code lowest} to {@code number - 1}, with gaps that halve as in a binary search. */
    public static List<Long> below(long number, long lowest) {
        List<Long> lower = new ArrayList<>();
        for (long gap = number - lowest; gap > 0; gap /= 2) {
            lower.add(number - gap);
        }
        return lower;
    }

    /** As {@link #below}, for ints. */
    public static List<Integer> fewer(int count, int least) {
        return below(count, least).stream().map(Long::intValue).toList();
    }

    /**
     * Returns functions that each replace {@code name} in a step with one name of {@code tame}. If {@code name} is tame
     * itself, only the names before it are used. {@code renamed} applies a function to each name in a step.
     */
    public static <T> List<UnaryOperator<T>> renamings(
            String name, List<String> tame, BiFunction<T, UnaryOperator<String>, T> renamed) {
        return tame.stream()
                .takeWhile(other -> !other.equals(name))
                .<UnaryOperator<T>>map(other -> step -> renamed.apply(step, any -> any.equals(name) ? other : any))
                .toList();
    }

    /** {@code the replica "a:1"}, unless the name is among the tame ones. */
    public static Optional<String> unlessTame(String what, String name, List<String> tame) {
        String words = name.length() > NAME_CHARS_MAX
                ? "the " + what + " with " + name.length() + " characters"
                : "the " + what + " \"" + name + "\"";
        return Optional.of(words).filter(any -> !tame.contains(name));
    }
}
