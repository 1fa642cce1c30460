package gossipkit.grading.remote.testrunner;

import java.util.List;

/**
 * One run of one test method of an imported lab.
 *
 * @param classes the test class, followed by the inner classes that lead to the method
 * @param method its name, with the types of its parameters in brackets
 * @param shrinkTries how many tries a failing property gets to find a smaller sample
 * @param resources the folder with the tests' resources
 */
public record CheckRequest(
        String engine,
        List<String> classes,
        String method,
        long seed,
        int shrinkTries,
        CallLimits limits,
        String resources) {}
