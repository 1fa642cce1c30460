package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.linking.Linker;
import gossipkit.grading.remote.host.Observations;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckRequest;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Path;
import java.util.Optional;

/** The classes of a submission for an imported lab. Its tests make the objects themselves. */
public final class LinkedSubject implements Instances {
    private final LinkedClasses classes;
    private final Optional<Sandbox> sandbox;
    private Observations observations = Observations.NONE;

    /** A process that runs the checks of one imported lab. */
    public interface Sandbox extends AutoCloseable {
        /** The folder with the tests' resources, as the process sees it. */
        Path resources();

        /** Runs one check. */
        CheckAnswer run(LinkedClasses subject, CheckRequest request);

        @Override
        void close();
    }

    /** Links a submission, to run in that sandbox or else in this process. */
    public LinkedSubject(CompiledSubject compiled, Optional<Sandbox> sandbox) {
        this.classes = Linker.forChecks(compiled.lab()).link(compiled.packageName(), compiled.classes());
        this.sandbox = sandbox;
    }

    /** Its class files, ready to run. */
    public LinkedClasses classes() {
        return classes;
    }

    /** Empty if it runs in this process. */
    public Optional<Sandbox> sandbox() {
        return sandbox;
    }

    /** Remembers that a check has led it to forbidden code. */
    public void reachedForbidden(String message) {
        observations = observations.withForbiddenCall(message);
    }

    @Override
    public Observations observations() {
        return observations;
    }

    @Override
    public InvocationHandler make(Object... arguments) {
        throw new GraderFault("only its tests can call the classes of an imported lab");
    }

    @Override
    public void close() {
        sandbox.ifPresent(Sandbox::close);
    }
}
