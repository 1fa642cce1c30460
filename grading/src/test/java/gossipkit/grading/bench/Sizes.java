package gossipkit.grading.bench;

/** How long the benchmarks run. Each size is a system property. */
final class Sizes {

    /** How often each way is measured. */
    static final int ROUNDS = Integer.getInteger("bench.rounds", 3);

    /** The submissions of a batch that is timed. */
    static final int SUBMISSIONS = Integer.getInteger("bench.submissions", 30);

    /** The submissions of the large batch whose memory is measured. */
    static final int LARGE_BATCH = Integer.getInteger("bench.largeBatch", 400);

    /** The submissions of a batch of tests. */
    static final int TEST_SUBMISSIONS = Integer.getInteger("bench.testSubmissions", 20);

    private Sizes() {}
}
