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

    /** The repositories that {@code collect} and a loop of {@code git clone} fetch. */
    static final int REPOSITORIES = Integer.getInteger("bench.repositories", 120);

    /** The repositories of a large cohort, which only {@code collect} fetches. */
    static final int MANY_REPOSITORIES = Integer.getInteger("bench.manyRepositories", 1_200);

    private Sizes() {}
}
