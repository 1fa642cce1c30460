package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs tests in one process on an implementation in another. A test that ends either process, or must be stopped, costs
 * itself alone: both are replaced for the next.
 */
final class TestRuns implements AutoCloseable {

    private static final int DEATHS_MAX = 3;

    private final Supplier<TestProcess> newTests;
    private final LongFunction<ImplementationProcess> newImplementation;
    private TestProcess tests;

    /**
     * Nothing is started before the first run.
     *
     * @param newImplementation starts one by its secret
     */
    TestRuns(Supplier<TestProcess> newTests, LongFunction<ImplementationProcess> newImplementation) {
        this.newTests = newTests;
        this.newImplementation = newImplementation;
    }

    /**
     * Runs tests. After three that were the end of a process the rest is not run.
     *
     * @param seed rules what properties are tried with
     * @param secret rules the implementation's random streams
     * @return a result for each name
     */
    SortedMap<String, TestResult> run(Collection<String> names, long seed, long secret) {
        TreeMap<String, TestResult> results = new TreeMap<>();
        for (int deaths = 0; results.size() < names.size() && deaths < DEATHS_MAX; deaths++) {
            try (ImplementationProcess implementation = newImplementation.apply(secret)) {
                tests = tests == null ? newTests.get() : tests;
                tests.load(seed);
                runUntilOneKills(names, implementation, results);
            } catch (Ungradable why) {
                names.forEach(name -> results.putIfAbsent(name, new TestResult(Outcome.CRASHED, why.reason())));
            }
        }
        names.forEach(name -> results.putIfAbsent(
                name, new TestResult(Outcome.NOT_RUN, DEATHS_MAX + " tests before it ended their process")));
        return results;
    }

    private void runUntilOneKills(
            Collection<String> names, ImplementationProcess implementation, SortedMap<String, TestResult> results) {
        for (String name : names) {
            if (!results.containsKey(name)) {
                TestResult result = tests.run(name, implementation);
                results.put(name, result);
                if (result.outcome() == Outcome.CRASHED || result.outcome() == Outcome.TIMED_OUT) {
                    close();
                    return;
                }
            }
        }
    }

    @Override
    public void close() {
        if (tests != null) {
            tests.close();
            tests = null;
        }
    }
}
