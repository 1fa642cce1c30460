package gossipkit.grading.remote.objects;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes and reads the messages of one side. Each begins with the copies that have changed since the last. */
final class Messages {

    /** Less than a frame of the pipe holds, so that the limit is the same without a pipe. */
    private static final int BYTES_MAX = 15 << 20;

    private static final int DEPTH_MAX = 500;

    private static final int NULL = 0;
    private static final int LEAF = 1;
    private static final int KNOWN = 2;
    private static final int HANDLE = 3;
    private static final int COPY = 4;

    private final KnownTypes types;
    private final Shapes shapes;
    private final ObjectTable table;
    private final InvocationHandler proxies;
    private boolean hasSentHandles;

    /** @param proxies gets the calls on what stands for an object of the other side */
    Messages(KnownTypes types, ExceptionShapes exceptions, ObjectTable table, InvocationHandler proxies) {
        this.types = types;
        this.shapes = new Shapes(types, exceptions);
        this.table = table;
        this.proxies = proxies;
    }

    /** Whether the writer of that message has ever sent an object that can be called back. */
    static boolean allowsCallbacks(byte[] message) {
        return message.length > 0 && message[message.length - 1] != 0;
    }

    byte[] write(Message.Kind kind, Object... values) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream to = new DataOutputStream(bytes);
        try {
            Writer writer = new Writer(to);
            to.writeByte(kind.ordinal());
            writer.all(table.changed().toArray(), 0);
            writer.all(values, 0);
            to.writeBoolean(hasSentHandles);
        } catch (IOException e) {
            throw new CannotCross("it cannot be sent: " + e.getMessage());
        }
        return bytes.toByteArray();
    }

    /** @param bytes untrusted */
    Message read(byte[] bytes) throws IOException {
        DataInputStream from = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            Message.Kind kind = Message.Kind.values()[from.readByte()];
            readAll(from, 0);
            return new Message(kind, readAll(from, 0));
        } catch (ReflectiveOperationException
                | ClassCastException
                | IndexOutOfBoundsException
                | ArrayStoreException e) {
            throw new IOException("a value does not fit its type", e);
        }
    }

    private final class Writer {
        private final DataOutputStream to;
        private final Set<ObjectTable.Entry> written = new HashSet<>();

        Writer(DataOutputStream to) {
            this.to = to;
        }

        void all(Object[] values, int depth) throws IOException {
            if (depth > DEPTH_MAX) {
                throw new IllegalStateException(
                        "a value that is nested more than " + DEPTH_MAX + " times cannot be sent");
            }
            to.writeInt(values.length);
            for (Object value : values) {
                one(value, depth);
                if (to.size() > BYTES_MAX) {
                    throw new IllegalStateException("more than " + BYTES_MAX + " bytes cannot be sent in one call");
                }
            }
        }

        private void one(Object value, int depth) throws IOException {
            if (value == null) {
                to.writeByte(NULL);
            } else if (Leaves.isLeaf(value)) {
                to.writeByte(LEAF);
                Leaves.write(to, value);
            } else {
                ObjectTable.Entry entry = entryOf(value);
                int tag = entry.remote || !written.add(entry) ? KNOWN : entry.shape == null ? HANDLE : COPY;
                to.writeByte(tag);
                to.writeInt(entry.number);
                if (tag == HANDLE) {
                    handle(value);
                } else if (tag == COPY) {
                    copy(entry, depth + 1);
                }
            }
        }

        private ObjectTable.Entry entryOf(Object value) throws IOException {
            ObjectTable.Entry entry = table.find(value);
            if (entry == null) {
                Shape shape = shapes.of(value);
                Object[] fixed = shape == null ? Shape.NO_PARTS : shape.fixed().apply(value);
                entry = table.add(table.nextNumber(), value, shape, false);
                entry.fixed = fixed;
            }
            return entry;
        }

        private void handle(Object value) throws IOException {
            hasSentHandles = true;
            List<Class<?>> known = types.isOwn(value) ? List.of(types.own()) : types.interfacesOf(value.getClass());
            to.writeInt(known.size());
            for (Class<?> type : known) {
                to.writeUTF(types.nameOf(type));
            }
        }

        private void copy(ObjectTable.Entry entry, int depth) throws IOException {
            Object[] state = entry.shape.isMutable() ? entry.shape.state().apply(entry.object) : Shape.NO_PARTS;
            to.writeUTF(types.nameOf(entry.shape.type()));
            all(entry.fixed, depth);
            if (entry.shape.isMutable()) {
                to.writeBoolean(entry.differsFrom(state));
                all(state, depth);
            }
            table.crossed(entry, state);
        }
    }

    private Object[] readAll(DataInputStream from, int depth) throws IOException, ReflectiveOperationException {
        if (depth > DEPTH_MAX) {
            throw new IOException("a value is nested too deeply");
        }
        Object[] values = new Object[Leaves.count(from)];
        for (int i = 0; i < values.length; i++) {
            values[i] = switch (from.readByte()) {
                case NULL -> null;
                case LEAF -> Leaves.read(from);
                case KNOWN -> known(from.readInt());
                case HANDLE -> readHandle(from.readInt(), from);
                case COPY -> readCopy(from.readInt(), from, depth + 1);
                default -> throw new IOException("no kind of value");
            };
        }
        return values;
    }

    private Object known(int number) throws IOException {
        ObjectTable.Entry entry = table.numbered(number);
        if (entry == null) {
            throw new IOException("an object that does not exist");
        }
        return entry.object;
    }

    private Object readHandle(int number, DataInputStream from) throws IOException, ReflectiveOperationException {
        List<Class<?>> known = new ArrayList<>();
        for (int left = Leaves.count(from); left > 0; left--) {
            known.add(types.named(from.readUTF()));
        }
        if (table.numbered(number) == null) {
            table.add(number, standIn(known), null, true);
        }
        return known(number);
    }

    /** Only the side of the tests, which gives out positive numbers, has a stand-in for the class under test. */
    private Object standIn(List<Class<?>> known) throws IOException, ReflectiveOperationException {
        if (known.size() == 1 && known.get(0) == types.own() && table.isOfTests()) {
            return Blanks.of(types.own());
        } else if (!known.stream().allMatch(types::isForProxies)) {
            throw new IOException("a handle of a type that is no interface");
        }
        return Proxy.newProxyInstance(types.loader(), known.toArray(Class<?>[]::new), proxies);
    }

    private Object readCopy(int number, DataInputStream from, int depth)
            throws IOException, ReflectiveOperationException {
        Shape shape = shapes.named(types.named(from.readUTF()));
        Object[] fixed = readAll(from, depth);
        ObjectTable.Entry entry = table.numbered(number);
        boolean isNew = entry == null;
        if (isNew) {
            entry = table.add(number, shape.maker().make(fixed), shape, false);
            entry.fixed = fixed;
        } else if (entry.shape != shape) {
            throw new IOException("an object has changed its type");
        }
        boolean changed = shape.isMutable() && from.readBoolean();
        Object[] state = shape.isMutable() ? readAll(from, depth) : Shape.NO_PARTS;
        if (shape.isMutable() && (isNew || changed)) {
            table.unwatch(entry);
            shape.filler().fill(entry.object, state);
            table.crossed(entry, shape.state().apply(entry.object));
        } else if (isNew) {
            table.crossed(entry, state);
        } else {
            table.touch(entry);
        }
        return entry.object;
    }
}
