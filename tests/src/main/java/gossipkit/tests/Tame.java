package gossipkit.tests;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Tame names and numbers in place of {@link Awkward} ones, for steps that are {@link Simplifiable}. */
public final class Tame {

    private static final int NAME_CHARS_MAX = 20;

    private Tame() {}

    /** Numbers from the lowest up to just below that one, ever closer to it: a few tries find the lowest that fails. */
    public static List<Long> below(long number, long lowest) {
        List<Long> lower = new ArrayList<>();
        for (long gap = number - lowest; gap > 0; gap /= 2) {
            lower.add(number - gap);
        }
        return lower;
    }

    /** Counts from the least up to just below that one, spaced as by {@link #below}. */
    public static List<Integer> fewer(int count, int least) {
        return below(count, least).stream().map(Long::intValue).toList();
    }

    /**
     * One change for each tame name that comes before that name; an awkward name comes after all.
     *
     * @param renamed returns a step in which that function was applied to each name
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
