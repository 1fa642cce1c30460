package gossipkit.grading.cluster.memberlist;

import gossipkit.net.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;

/**
 * The fields of a message, in msgpack: numbers, flags, and strings of bytes, which may stand for text. Fields in other
 * forms are skipped, and may be missing.
 */
final class Fields {

    /** Strings in the old form only: older members know no other. */
    private static final MessagePack.PackerConfig OLD_STRINGS =
            new MessagePack.PackerConfig().withStr8FormatSupport(false);

    private final Map<String, Object> values = new LinkedHashMap<>();

    /**
     * The next map.
     *
     * @param bytesMax how long a string can be
     * @throws IOException if there is no map
     */
    static Fields read(MessageUnpacker from, int bytesMax) throws IOException {
        Fields fields = new Fields();
        int size = from.unpackMapHeader();
        for (int i = 0; i < size; i++) {
            String name = new String(string(from, bytesMax), StandardCharsets.UTF_8);
            fields.values.put(name, value(from, bytesMax));
        }
        return fields;
    }

    /** Reads the map that follows the type byte of a message. */
    static Fields afterType(byte[] message, int bytesMax) throws IOException {
        return read(MessagePack.newDefaultUnpacker(message, 1, message.length - 1), bytesMax);
    }

    private static Object value(MessageUnpacker from, int bytesMax) throws IOException {
        ValueType type = from.getNextFormat().getValueType();
        switch (type) {
            case INTEGER:
                return from.unpackLong();
            case BOOLEAN:
                return from.unpackBoolean();
            case STRING, BINARY:
                return string(from, bytesMax);
            default:
                from.skipValue();
                return null;
        }
    }

    /** The length is checked before anything is made that long. */
    private static byte[] string(MessageUnpacker from, int bytesMax) throws IOException {
        int length = from.getNextFormat().getValueType() == ValueType.BINARY
                ? from.unpackBinaryHeader()
                : from.unpackRawStringHeader();
        if (length > bytesMax) {
            throw new Malformed("a string of " + length + " bytes");
        }
        return from.readPayload(length);
    }

    long number(String name) throws Malformed {
        Object value = values.get(name);
        if (value == null || value instanceof Long) {
            return value == null ? 0 : (Long) value;
        }
        throw new Malformed(name + " is no number");
    }

    boolean flag(String name) {
        return Boolean.TRUE.equals(values.get(name));
    }

    Bytes bytes(String name) {
        return Bytes.of(raw(name));
    }

    byte[] raw(String name) {
        return values.get(name) instanceof byte[] bytes ? bytes : new byte[0];
    }

    String text(String name) {
        return new String(raw(name), StandardCharsets.UTF_8);
    }

    /** The texts of all fields that have one. */
    Map<String, String> texts() {
        Map<String, String> texts = new LinkedHashMap<>();
        values.keySet().forEach(name -> texts.put(name, text(name)));
        return texts;
    }

    /** Adds a field: a number, a flag, a text, bytes, or an empty map or list. */
    Fields with(String name, Object value) {
        values.put(name, value);
        return this;
    }

    private void write(MessagePacker to) throws IOException {
        to.packMapHeader(values.size());
        for (Map.Entry<String, Object> field : values.entrySet()) {
            string(to, field.getKey().getBytes(StandardCharsets.UTF_8));
            Object value = field.getValue();
            if (value instanceof Number number) {
                to.packLong(number.longValue());
            } else if (value instanceof Boolean flag) {
                to.packBoolean(flag);
            } else if (value instanceof Bytes bytes) {
                string(to, bytes.toArray());
            } else if (value instanceof Map<?, ?>) {
                to.packMapHeader(0);
            } else if (value instanceof Iterable<?>) {
                to.packArrayHeader(0);
            } else {
                string(to, value.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void string(MessagePacker to, byte... bytes) throws IOException {
        to.packRawStringHeader(bytes.length);
        to.writePayload(bytes);
    }

    /** A message: its type, and then these fields. */
    byte[] toMessage(int type) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(type);
        appendTo(bytes);
        return bytes.toByteArray();
    }

    void appendTo(ByteArrayOutputStream bytes) {
        try (MessagePacker packer = OLD_STRINGS.newPacker(bytes)) {
            write(packer);
        } catch (IOException e) {
            throw new IllegalStateException("memory that cannot be written", e);
        }
    }
}
