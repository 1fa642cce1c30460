package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import java.io.IOException;

/**
 * A method that is marked as a test.
 *
 * @param id the unique id that its engine has given it; empty if no engine has found it
 * @param className the binary name of the class that it runs in
 * @param declaringClass that of the class which declares it
 * @param parameters the types of its parameters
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

    /** Reads what another process has written. */
    public static TestMethod read(Decoder from) throws IOException {
        return new TestMethod(
                from.text(), from.text(), from.text(), from.text(), from.text(), from.bool(), from.text());
    }

    void write(Encoder to) {
        to.text(id);
        to.text(className);
        to.text(declaringClass);
        to.text(name);
        to.text(parameters);
        to.bool(sequential);
        to.text(problem);
    }

    TestMethod withProblem(String another) {
        return new TestMethod(id, className, declaringClass, name, parameters, sequential, another);
    }
}
