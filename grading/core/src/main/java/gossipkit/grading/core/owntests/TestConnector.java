package gossipkit.grading.core.owntests;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.remote.disguise.DisguisingWrapper;
import gossipkit.grading.remote.host.LocalHost;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Connects a learner's tests to an implementation. By default, as in a built-in lab, the grader relays the calls. */
public interface TestConnector {

    static TestConnector of(Lab lab) {
        return lab.choose(TestConnector.class, new TestConnector() {});
    }

    /** Runs the implementation in the grader's process, for the tests to call. Empty if their own process runs it. */
    default Optional<LocalHost> host(CompiledSubject compiled, LongSupplier secret)
            throws ReflectiveOperationException {
        Part part = compiled.lab().exercise();
        return Optional.of(new LocalHost(
                compiled.classes(), compiled.className(part), part.contract(), new DisguisingWrapper(secret)));
    }

    /** The function that sends an implementation to the tests' process; empty if the grader relays the calls. */
    default Optional<Consumer<Implementation>> linker(Lab lab, CompiledTests tests, TestProcess process, long seed) {
        return Optional.empty();
    }
}
