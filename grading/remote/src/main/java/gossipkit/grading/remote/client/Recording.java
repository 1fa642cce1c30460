package gossipkit.grading.remote.client;

import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * All calls on one object, and their answers, as they went over the pipe; or none, since most are not looked at again.
 */
public final class Recording {

    /** Keeps nothing. */
    public static final Recording NONE = new Recording(false);

    /** An object that says more than that is looked at again no further. */
    private static final int BYTES_MAX = 8 << 20;

    private boolean kept;
    private int bytes;
    private final List<Exchange> exchanges = new ArrayList<>();

    /**
     * One call.
     *
     * @param name what was called
     * @param request its bytes
     * @param answer the answer's bytes
     */
    public record Exchange(String name, byte[] request, byte[] answer) {

        /** The size of request and answer together. */
        public int bytes() {
            return request.length + answer.length;
        }
    }

    private Recording(boolean kept) {
        this.kept = kept;
    }

    /** An empty one. */
    public static Recording begin() {
        return new Recording(true);
    }

    /**
     * @param request the frame
     * @param start where in it the call begins
     * @param answer of which no result has been read yet
     */
    void add(Supplier<String> name, Encoder request, int start, Decoder answer) {
        if (kept && bytes < BYTES_MAX) {
            Exchange exchange = new Exchange(name.get(), request.bytesSince(start), answer.rest());
            exchanges.add(exchange);
            bytes += exchange.bytes();
        }
    }

    /** Drops the last call and keeps no more. At which step a call is stopped depends on what other objects did. */
    void endBeforeStoppedCall() {
        if (kept && !exchanges.isEmpty()) {
            exchanges.remove(exchanges.size() - 1);
        }
        kept = false;
    }

    /** How much it holds. */
    public int bytes() {
        return bytes;
    }

    /** All that was kept, in order. */
    public List<Exchange> exchanges() {
        return exchanges;
    }
}
