package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Contract.Operation;
import gossipkit.grading.remote.wire.Encoder;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** An object of the submission, and the collections that it returned last: a caller may look at one again, or change it. */
final class Hosted {

    private static final int KEPT = 64;

    private final Object itself;
    private final Statics statics;
    private final Object[] collections = new Object[KEPT];
    private final Codec[] codecs = new Codec[KEPT];
    private int next = 1;
    private byte[] lastView;

    Hosted(Object itself, Statics statics) {
        this.statics = statics;
        this.itself = itself;
    }

    Statics statics() {
        return statics;
    }

    Object itself() {
        return itself;
    }

    /** As {@link #write}, but only that it is the same if it was the same the last time. */
    void writeView(Encoder to, Operation operation, Object returned) {
        int start = to.position();
        to.bool(false);
        operation.result().write(to, returned);
        byte[] view = to.bytesSince(start);
        if (Arrays.equals(view, lastView)) {
            to.cutTo(start);
            to.bool(true);
        }
        lastView = view;
        keep(to, operation, returned);
    }

    /** What a call returned; after a collection its number, for {@link #readAgain}. */
    void write(Encoder to, Operation operation, Object returned) {
        if (operation.result() == null) {
            return;
        }
        operation.result().write(to, returned);
        keep(to, operation, returned);
    }

    private void keep(Encoder to, Operation operation, Object returned) {
        Object collection = returned instanceof Optional<?> optional ? optional.orElse(null) : returned;
        if (operation.collection() != null && collection != null) {
            collections[next % KEPT] = collection;
            codecs[next % KEPT] = operation.collection();
            to.i32(next++);
        }
    }

    private boolean isKept(int number) {
        return number > next - KEPT && number > 0 && number < next;
    }

    /** What a collection that it returned earlier holds now, if it was not too long ago. */
    void readAgain(Encoder to, int number) {
        to.bool(isKept(number));
        if (isKept(number)) {
            codecs[number % KEPT].write(to, collections[number % KEPT]);
        }
    }

    /** A caller empties a collection that it returned earlier. */
    void clear(int number) {
        Object collection = isKept(number) ? collections[number % KEPT] : null;
        if (collection instanceof Collection<?> elements) {
            elements.clear();
        } else if (collection instanceof Map<?, ?> map) {
            map.clear();
        }
    }
}
