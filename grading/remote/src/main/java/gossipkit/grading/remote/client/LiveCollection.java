package gossipkit.grading.remote.client;

import gossipkit.grading.remote.wire.Codec;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.AbstractList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A list, set or map that an object in another process returned, and may still hold. Looked at again after other calls,
 * it shows what the object's own collection holds then; cleared, it empties that one.
 */
final class LiveCollection implements InvocationHandler {

    private final RemoteObject owner;
    private final Codec codec;
    private final int number;
    private Object elements;
    private long asOf;

    private LiveCollection(RemoteObject owner, Codec codec, int number, Object elements) {
        this.owner = owner;
        this.codec = codec;
        this.number = number;
        this.elements = elements;
        this.asOf = owner.time();
    }

    /**
     * @param codec of its type
     * @param number which of the owner's it is
     * @param elements what it holds now
     */
    static Object of(RemoteObject owner, Codec codec, int number, Object elements) {
        LiveCollection live = new LiveCollection(owner, codec, number, elements);
        if (elements instanceof List) {
            return live.new LiveList();
        }
        Class<?> type = elements instanceof Set ? Set.class : Map.class;
        return Proxy.newProxyInstance(LiveCollection.class.getClassLoader(), new Class<?>[] {type}, live);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("clear")) {
            owner.clear(number);
            return null;
        }
        try {
            return method.invoke(unchangeable(current()), arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static Object unchangeable(Object elements) {
        return elements instanceof Set<?> set
                ? Collections.unmodifiableSet(set)
                : Collections.unmodifiableMap((Map<?, ?>) elements);
    }

    private Object current() {
        if (asOf != owner.time()) {
            elements = owner.readAgain(codec, number, elements);
            asOf = owner.time();
        }
        return elements;
    }

    /** Nearly every call returns a list, so lists do without reflection. */
    private final class LiveList extends AbstractList<Object> {

        private List<?> list() {
            return (List<?>) current();
        }

        @Override
        public Object get(int index) {
            return list().get(index);
        }

        @Override
        public int size() {
            return list().size();
        }

        @Override
        public Object[] toArray() {
            return list().toArray();
        }

        @Override
        public Iterator<Object> iterator() {
            return Collections.<Object>unmodifiableList(list()).iterator();
        }

        @Override
        public void clear() {
            owner.clear(number);
        }
    }
}
