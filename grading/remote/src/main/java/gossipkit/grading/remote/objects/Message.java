package gossipkit.grading.remote.objects;

import java.io.IOException;

/** What one side tells the other. */
record Message(Kind kind, Object[] values) {

    /** What the values mean. */
    enum Kind {
        /** The object or null for a static method, the signature, and then the arguments. */
        CALL,
        /** The number for the new object, the constructor's signature, and then the arguments. */
        NEW,
        /** The result; no value for a method that returns nothing. */
        RETURNED,
        /** The exception. */
        THREW,
        /** The message of a {@link CannotCross}. */
        REFUSED,
        /** The receiver is to remember which objects exist now. */
        MARK,
        /** The objects that came after the mark will not be used again. */
        RELEASE
    }

    Throwable thrown() throws IOException {
        if (values.length == 1 && values[0] instanceof Throwable thrown) {
            return thrown;
        }
        throw new IOException("no exception");
    }
}
