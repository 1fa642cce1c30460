package gossipkit.grading.remote.objects;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The values that have neither parts nor an identity: boxed primitives, and {@link PackedArrays}. */
final class Leaves {

    private static final List<Class<?>> TYPES = List.of(
            Integer.class,
            Long.class,
            Boolean.class,
            Double.class,
            Character.class,
            Byte.class,
            Short.class,
            Float.class,
            ByteBuffer.allocate(0).getClass());

    private Leaves() {}

    static boolean isLeaf(Object value) {
        return value != null && TYPES.contains(value.getClass());
    }

    static boolean covers(Class<?> type) {
        return TYPES.contains(type);
    }

    static void write(DataOutputStream to, Object leaf) throws IOException {
        to.writeByte(TYPES.indexOf(leaf.getClass()));
        if (leaf instanceof ByteBuffer bytes) {
            to.writeInt(bytes.capacity());
            to.write(bytes.array());
        } else if (leaf instanceof Double || leaf instanceof Float) {
            to.writeDouble(((Number) leaf).doubleValue());
        } else if (leaf instanceof Boolean truth) {
            to.writeBoolean(truth);
        } else {
            to.writeLong(leaf instanceof Character letter ? letter : ((Number) leaf).longValue());
        }
    }

    static Object read(DataInputStream from) throws IOException {
        return switch (TYPES.get(from.readByte()).getSimpleName()) {
            case "Integer" -> (int) from.readLong();
            case "Long" -> from.readLong();
            case "Boolean" -> from.readBoolean();
            case "Double" -> from.readDouble();
            case "Character" -> (char) from.readLong();
            case "Byte" -> (byte) from.readLong();
            case "Short" -> (short) from.readLong();
            case "Float" -> (float) from.readDouble();
            default -> ByteBuffer.wrap(from.readNBytes(count(from)));
        };
    }

    /** A number of things that follow, each of a byte or more. */
    static int count(DataInputStream from) throws IOException {
        int count = from.readInt();
        if (count < 0 || count > from.available()) {
            throw new IOException("the message ends too early");
        }
        return count;
    }
}
