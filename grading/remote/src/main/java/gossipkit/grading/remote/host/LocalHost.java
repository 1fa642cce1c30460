package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Contract;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.util.Map;

/** Answers calls as a {@link Host} does, but in this process. It is only for trusted classes, and for one thread. */
public final class LocalHost {

    private final Calls calls;
    private final Encoder answer = new Encoder(Protocol.FRAME_BYTES_MAX);

    /**
     * @param className the class in {@code classes} that implements the lab's interface; all names are binary names
     * @throws ReflectiveOperationException if the class does not fit the contract
     */
    public LocalHost(Map<String, byte[]> classes, String className, Contract contract, HostWrapper wrapper)
            throws ReflectiveOperationException {
        SubmissionLoader loader = new SubmissionLoader(classes, contract.type());
        calls = new Calls(Class.forName(className, false, loader), contract, loader, wrapper);
    }

    /**
     * Decodes and makes one call, and returns its encoded result.
     *
     * @param call untrusted; it may only create a member, call a member, or use a collection that a member returned
     * @throws IOException if it is any other call
     */
    public byte[] answer(byte[] call) throws IOException {
        int kind = new Decoder(call).u8();
        boolean ofCollection = kind == Protocol.READ_AGAIN || kind == Protocol.CLEAR;
        if (kind != Protocol.NEW && !ofCollection && kind < Protocol.FIRST_METHOD) {
            throw new IOException("no call on a member");
        }
        try {
            return result(call);
        } catch (RuntimeException rejectedByApiType) {
            throw new IOException("a call that cannot be read", rejectedByApiType);
        }
    }

    /** Forgets all members. */
    public void endRun() {
        calls.endRun();
    }

    private byte[] result(byte[] call) throws IOException {
        answer.clear();
        int start = answer.position();
        calls.next(new Decoder(call), answer);
        return answer.bytesSince(start);
    }
}
