package gossipkit.grading.instructor.cohort;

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
     * @param passed how many of these submissions passed
     */
    public record Bin(int from, int count, int passed) {

        /** As it is written: {@code 70-79.9}. */
        public String label() {
            return from == MAX ? Integer.toString(MAX) : from + "-" + (from + WIDTH - 1) + ".9";
        }
    }

    static Scores of(List<Entry> graded) {
        List<Points> sorted = graded.stream().map(Entry::score).sorted().toList();
        int passed = (int) graded.stream().filter(Entry::passed).count();
        return new Scores(sorted.size(), passed, Spread.of(sorted), histogram(graded));
    }

    private static List<Bin> histogram(List<Entry> graded) {
        return IntStream.rangeClosed(0, MAX / WIDTH)
                .mapToObj(index -> bin(index, graded))
                .toList();
    }

    private static Bin bin(int index, List<Entry> graded) {
        List<Entry> entries = graded.stream()
                .filter(entry -> entry.score().tenths() / Points.of(WIDTH).tenths() == index)
                .toList();
        return new Bin(index * WIDTH, entries.size(), (int)
                entries.stream().filter(Entry::passed).count());
    }

    /** The count of the fullest bin. */
    public int highest() {
        return histogram.stream().mapToInt(Bin::count).max().orElse(0);
    }
}
