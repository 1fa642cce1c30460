package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.LocalHost;
import java.io.IOException;
import java.util.Optional;

/**
 * A trusted class that tests are run on. It lives in this process, in disguise, and serves one run at a time. That of an
 * imported lab is sent to the process of the tests instead.
 */
public final class Implementation {

    private final CompiledSubject compiled;
    private final Optional<LocalHost> host;
    private long secret;

    /** @throws GraderFault if it is no class of its lab */
    public Implementation(CompiledSubject compiled) {

        this.compiled = compiled;
        try {
            this.host = BenchKind.of(compiled.lab()).host(compiled, () -> secret);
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

    /** @param runSecret rules the random choices of the members that are made from now on */
    void beginRun(long runSecret) {
        secret = runSecret;
    }

    byte[] answer(byte[] call) throws IOException {
        return host.orElseThrow().answer(call);
    }

    void endRun() {
        host.ifPresent(LocalHost::endRun);
    }
}
