package gossipkit.grading.remote.client;

import gossipkit.grading.remote.host.ThrownCopy;
import gossipkit.grading.remote.host.ThrownKind;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Lists;
import java.io.IOException;

/** What a call on a member threw in another process, if no copy of it can be made here. */
public final class SubjectThrew extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String type;

    private SubjectThrew(String type, String message) {
        super(message, null, false, true);
        this.type = type;
    }

    /** The full name of the class that was thrown. */
    public String type() {
        return type;
    }

    /**
     * Reads what was thrown from an answer. An exception has its own class, or else the nearest one of the JDK or the
     * vocabulary.
     */
    static Throwable read(Decoder answer, Class<?> vocabulary) throws IOException {
        ThrownKind kind = kind(answer.u8());
        String type = answer.text();
        String message = Lists.nullable(answer, Decoder::text);
        StackTraceElement frame = Lists.nullable(answer, SubjectThrew::frame);
        byte[] copy = Lists.nullable(answer, Decoder::blob);
        Throwable thrown = copy != null
                ? ThrownCopy.read(copy, vocabulary)
                : switch (kind) {
                    case NULL_POINTER -> new NullPointerException(message);
                    case UNSUPPORTED_OPERATION -> new UnsupportedOperationException(message);
                    case STACK_OVERFLOW -> new StackOverflowError(message);
                    case ERROR, OTHER -> new SubjectThrew(type, message);
                };
        thrown.setStackTrace(frame == null ? new StackTraceElement[0] : new StackTraceElement[] {frame});
        return thrown;
    }

    private static ThrownKind kind(int ordinal) throws IOException {
        if (ordinal >= ThrownKind.values().length) {
            throw new IOException("no kind of exception");
        }
        return ThrownKind.values()[ordinal];
    }

    /** A line of the submission's source. */
    public static StackTraceElement frame(Decoder from) throws IOException {
        String type = from.text();
        String method = from.text();
        String file = Lists.nullable(from, Decoder::text);
        return new StackTraceElement(type, method, file, from.i32());
    }
}
