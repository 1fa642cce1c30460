package gossipkit.grading.remote.client;

import gossipkit.grading.remote.host.AsItIs;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * What came of a call in another process.
 *
 * @param value what it returned
 * @param thrown what it threw, or null
 */
record Result<T>(T value, Throwable thrown) {

    /** @param call what it is, in words: {@code tick() of node2} */
    static <T> Result<T> of(Decoder answer, Contract contract, Supplier<String> call, Decoder.Reader<T> value)
            throws IOException {
        return switch (answer.u8()) {
            case Protocol.RETURNED -> new Result<>(value.read(answer), null);
            case Protocol.THREW -> new Result<>(null, SubjectThrew.read(answer, contract.type()));
            case Protocol.ENDLESS ->
                new Result<>(null, EndlessCall.stopped(answer.text()).of(call.get()));
            default -> throw new IOException("neither returned nor thrown");
        };
    }

    /** Where the stack ends is chance, and so is the state that the call leaves behind. */
    boolean wasStopped() {
        return thrown instanceof EndlessCall || thrown instanceof StackOverflowError;
    }

    T orThrow() {
        if (thrown != null) {
            throw AsItIs.thrown(thrown);
        }
        return value;
    }
}
