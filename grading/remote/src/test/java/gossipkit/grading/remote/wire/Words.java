package gossipkit.grading.remote.wire;

import java.io.File;
import java.util.Collection;

/** A small vocabulary, for tests of what crosses. */
public interface Words {

    /** A value with components of the smaller primitives. */
    record Mark(char letter, byte level, float weight, short[] parts) {}

    /** Generic, with a concrete type argument below. */
    interface Pile<T> {
        T swap(T top);

        Collection<? extends T> all(T[] more);
    }

    /** An interface whose arguments and results can all be sent to another process. */
    interface Marks extends Pile<Mark> {}

    /** An interface whose arguments and results cannot be sent to another process. */
    interface Files<T> {
        void save(File file);

        T any();
    }

    /** It has no constructor that takes a message. */
    class Shortage extends Exception {
        private static final long serialVersionUID = 1L;
        public final long missing;

        public Shortage(long missing) {
            super(missing + " are missing");
            this.missing = missing;
        }
    }
}
