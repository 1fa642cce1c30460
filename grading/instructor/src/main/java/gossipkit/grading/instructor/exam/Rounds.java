package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.sandbox.TestRound;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The conditions of the three rounds. Implementations draw from secret random streams: what a test has seen of them is
 * of no use to a later version of it. The same tests, reference and seed always have the same streams, a test that was
 * changed has others.
 *
 * @param first on the right implementations, to sort out wrong tests
 * @param second on all implementations, with another random stream
 * @param third again with that stream and with one more, while sets have another order
 */
record Rounds(TestRound first, TestRound second, TestRound third) {

    /** @param reference known to nobody who writes tests */
    static Rounds of(SubjectSources tests, SubjectSources reference, long seed) {
        SplittableRandom numbers = new SplittableRandom(secret(tests, reference, seed));
        long first = numbers.nextLong();
        long second = numbers.nextLong();
        long third = numbers.nextLong();
        return new Rounds(
                new TestRound(seed, List.of(first), false),
                new TestRound(seed, List.of(second), false),
                new TestRound(seed, List.of(second, third), true));
    }

    private static long secret(SubjectSources tests, SubjectSources reference, long seed) {
        return new Sha256()
                .add(seed + "\n" + reference.files() + "\n" + tests.files())
                .number();
    }
}
