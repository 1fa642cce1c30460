package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.SplittableRandom;

/**
 * The conditions under which tests run. Implementations draw from secret random streams: what a test has seen of them is
 * of no use to a later version of it. The same tests, reference and seed always have the same streams.
 *
 * @param first on the right implementations only
 * @param main on all implementations, with another stream
 * @param reordered the same stream again, while sets have the other order
 * @param last one more stream
 */
record Rounds(Round first, Round main, Round reordered, Round last) {

    /**
     * @param secret rules the random choices of implementations
     * @param otherOrder whether the sets and maps of the tests show their elements in the other one of two orders
     */
    record Round(long secret, boolean otherOrder) {}

    /** @param reference known to nobody who writes tests */
    static Rounds of(SubjectSources tests, SubjectSources reference, long seed) {
        SplittableRandom numbers = new SplittableRandom(new Sha256()
                .add(seed + "\n" + reference.files() + "\n" + tests.files())
                .number());
        long first = numbers.nextLong();
        long second = numbers.nextLong();
        return new Rounds(
                new Round(first, false),
                new Round(second, false),
                new Round(second, true),
                new Round(numbers.nextLong(), true));
    }
}
