package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * How the scores lie. A submission without a grade is in none of these numbers: its 0 says nothing of the lab.
 *
 * @param count how many scores there are
 * @param passed how many of them passed
 * @param spread where the middle ones lie; empty without scores
 * @param histogram how many lie where, from the least to the greatest
 */
public record Scores(int count, int passed, Optional<Spread> spread, List<Bin> histogram) {

    private static final int WIDTH = 10;
    private static final int MAX = 100;

    /**
     * A range of scores. All points have a bin of their own.
     *
     * @param from the least score in it
     * @param count how many scores are in it
     * @param passed how many of these submissions passed
     */
    public record Bin(int from, int count, int passed) {

        /** As it is written: {@code 70-79.9}. */
        public String label() {
            return from == MAX ? Integer.toString(MAX) : from + "-" + (from + WIDTH - 1) + ".9";
        }
    }

    static Scores of(List<Entry> graded) {
        return of(graded, Entry::score, Entry::passed);
    }

    static <T> Scores of(List<T> all, Function<T, Points> points, Predicate<T> passes) {
        List<Points> sorted = all.stream().map(points).sorted().toList();
        List<Points> passed = all.stream().filter(passes).map(points).toList();
        List<Bin> histogram = IntStream.rangeClosed(0, MAX / WIDTH)
                .mapToObj(index -> new Bin(index * WIDTH, countInBin(index, sorted), countInBin(index, passed)))
                .toList();
        return new Scores(sorted.size(), passed.size(), Spread.of(sorted), histogram);
    }

    private static int countInBin(int index, List<Points> all) {
        return (int) all.stream()
                .filter(points -> points.tenths() / Points.of(WIDTH).tenths() == index)
                .count();
    }

    /** The count of the fullest bin. */
    public int highest() {
        return histogram.stream().mapToInt(Bin::count).max().orElse(0);
    }
}
