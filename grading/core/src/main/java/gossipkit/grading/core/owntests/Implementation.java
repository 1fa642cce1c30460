package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.LocalHost;
import java.io.IOException;
import java.util.Optional;

/**
 * A reference, variant or mutant on which a learner's tests run, one run at a time. It runs in the grader's process,
 * disguised so that tests cannot identify it. In an imported lab it is sent to the tests' process instead.
 */
public final class Implementation {

    private final CompiledSubject compiled;
    private final Optional<LocalHost> host;
    private long secretSeed;

    /** @throws GraderFault if the lab's class cannot be loaded from it */
    public Implementation(CompiledSubject compiled) {

        this.compiled = compiled;
        try {
            this.host = TestConnector.of(compiled.lab()).host(compiled, () -> secretSeed);
        } catch (ReflectiveOperationException e) {
            throw new GraderFault(name() + " cannot be loaded: " + e.getMessage(), e);
        }
    }

    /** As reports write it: {@code the reference}, {@code the variant generous}, {@code mutant:ID}. */
    public String name() {
        return compiled.name();
    }

    public CompiledSubject compiled() {
        return compiled;
    }

    /** @param runSecret the secret seed for the randomness and the disguise of members that are created from now on */
    void beginRun(long runSecret) {
        secretSeed = runSecret;
    }

    byte[] answer(byte[] call) throws IOException {
        return host.orElseThrow().answer(call);
    }

    void endRun() {
        host.ifPresent(LocalHost::endRun);
    }
}
