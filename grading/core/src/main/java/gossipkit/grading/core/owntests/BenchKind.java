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

/** How a learner's tests reach an implementation. The defaults are those of a built-in lab: through the grader. */
public interface BenchKind {

    static BenchKind of(Lab lab) {
        return lab.choose(BenchKind.class, new BenchKind() {});
    }

    /** Answers the calls of the tests in the grader's process. */
    default Optional<LocalHost> host(CompiledSubject compiled, LongSupplier secret)
            throws ReflectiveOperationException {
        Part part = compiled.lab().exercise();
        return Optional.of(new LocalHost(
                compiled.classes(), compiled.className(part), part.contract(), new DisguisingWrapper(secret)));
    }

    /** Sends an implementation to the process of the tests, if they call it there. */
    default Optional<Consumer<Implementation>> linker(Lab lab, CompiledTests tests, TestProcess process, long seed) {
        return Optional.empty();
    }
}
