package gossipkit.grading.remote.objects;

import java.io.IOException;
import java.util.Optional;

/** Copies one exception from one process to another, with its class, message and fields. */
public final class ThrownCopy {

    private ThrownCopy() {}

    /** @param vocabulary any type of the lab's vocabulary */
    public static byte[] write(Throwable thrown, Class<?> vocabulary) {
        return messages(vocabulary, -1).write(Message.Kind.THREW, thrown);
    }

    /**
     * Reads what {@link #write} wrote. It makes only objects of the vocabulary and of the JDK.
     *
     * @throws IOException if the bytes are no exception
     */
    public static Throwable read(byte[] bytes, Class<?> vocabulary) throws IOException {
        Throwable thrown = messages(vocabulary, 1).read(bytes).thrown();
        if (thrown instanceof Exception || thrown instanceof AssertionError) {
            return thrown;
        }
        throw new IOException("an error that is never copied");
    }

    /** The name of the class that was thrown on the other side of a pipe; empty if it was thrown on this side. */
    public static Optional<String> originalType(Throwable thrown) {
        return ExceptionShapes.originalType(thrown);
    }

    private static Messages messages(Class<?> vocabulary, int sign) {
        KnownTypes types = new KnownTypes(vocabulary, null);
        return new Messages(types, new ExceptionShapes(types), new ObjectTable(sign), (proxy, method, arguments) -> {
            throw new CannotCross("a field of an exception has a type that cannot be sent");
        });
    }
}
