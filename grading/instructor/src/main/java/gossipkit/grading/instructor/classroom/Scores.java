package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.result.Points;
import java.util.List;
import java.util.Optional;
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
     */
    public record Bin(int from, int count) {

        /** As it is written: {@code 70-79.9}. */
        public String label() {
            return from == MAX ? Integer.toString(MAX) : from + "-" + (from + WIDTH - 1) + ".9";
        }
    }

    static Scores of(List<Entry> graded) {
        List<Points> sorted = graded.stream().map(Entry::score).sorted().toList();
        int passed = (int) graded.stream().filter(Entry::passed).count();
        return new Scores(sorted.size(), passed, Spread.of(sorted), histogram(sorted));
    }

    private static List<Bin> histogram(List<Points> scores) {
        return IntStream.rangeClosed(0, MAX / WIDTH)
                .mapToObj(bin -> new Bin(bin * WIDTH, (int) scores.stream()
                        .filter(score -> score.tenths() / Points.of(WIDTH).tenths() == bin)
                        .count()))
                .toList();
    }

    /** The count of the fullest bin. */
    public int highest() {
        return histogram.stream().mapToInt(Bin::count).max().orElse(0);
    }
}
