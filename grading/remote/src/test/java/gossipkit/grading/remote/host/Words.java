package gossipkit.grading.remote.host;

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

    /** All of it can cross. */
    interface Marks extends Pile<Mark> {}

    /** Nothing of it can. */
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
