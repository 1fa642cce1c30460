package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.SplittableRandom;

/**
 * The four conditions under which each of a learner's tests runs. The implementations' random seeds are derived from
 * the tests' source, so a learner cannot hard-code answers seen earlier. The same input gives the same seeds.
 *
 * @param first used only on the correct implementations
 * @param main used on all implementations, with a second seed
 * @param reordered the second seed again, with the other iteration order of sets and maps
 * @param last a third seed
 */
record TestRounds(Round first, Round main, Round reordered, Round last) {

    /**
     * @param secret the seed of the implementations
     * @param otherOrder whether the tests' sets and maps iterate in the second of two orders
     */
    record Round(long secret, boolean otherOrder) {}

    /** @param reference keeps the seeds secret, since learners do not have it */
    static TestRounds of(SubjectSources tests, SubjectSources reference, long seed) {
        SplittableRandom numbers = new SplittableRandom(new Sha256()
                .add(seed + "\n" + reference.files() + "\n" + tests.files())
                .number());
        long first = numbers.nextLong();
        long second = numbers.nextLong();
        return new TestRounds(
                new Round(first, false),
                new Round(second, false),
                new Round(second, true),
                new Round(numbers.nextLong(), true));
    }
}
