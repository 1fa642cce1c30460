package gossipkit.grading.remote.testrunner;

/**
 * Asks the test process to run one test method of an imported lab.
 *
 * @param shrinkTries how many tries a failing property gets to find a smaller sample
 * @param resources the folder with the tests' resources. The check's files are a copy of its parent
 * @param traced whether to record the calls of the submission
 * @param endsRun whether a failure of this test may end the run of its class
 */
public record CheckRequest(
        TestName test,
        long seed,
        int shrinkTries,
        CallLimits limits,
        String resources,
        boolean traced,
        boolean endsRun) {

    public CheckRequest(
            TestName test, long seed, int shrinkTries, CallLimits limits, String resources, boolean traced) {
        this(test, seed, shrinkTries, limits, resources, traced, false);
    }

    public CheckRequest endingRun() {
        return new CheckRequest(test, seed, shrinkTries, limits, resources, traced, true);
    }

    public CheckRequest untraced() {
        return new CheckRequest(test, seed, shrinkTries, limits, resources, false);
    }

    public CheckRequest guardingHeap() {
        return new CheckRequest(test, seed, shrinkTries, limits.guardingHeap(), resources, traced);
    }
}
