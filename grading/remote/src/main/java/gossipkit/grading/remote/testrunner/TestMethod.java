package gossipkit.grading.remote.testrunner;

/**
 * A test method that was discovered in a learner's own tests.
 *
 * @param id the unique id that its engine has given it; empty if no engine has found it
 * @param className the binary name of the class that it runs in, which may inherit it from {@code declaringClass}
 * @param sequential whether its class puts its tests into an order, and lets them share fields
 * @param problem why it cannot run, and what to do; empty if it can
 */
public record TestMethod(
        String id,
        String className,
        String declaringClass,
        String name,
        String parameters,
        boolean sequential,
        String problem) {

    TestMethod withProblem(String another) {
        return new TestMethod(id, className, declaringClass, name, parameters, sequential, another);
    }
}
