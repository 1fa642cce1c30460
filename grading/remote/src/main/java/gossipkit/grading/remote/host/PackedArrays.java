package gossipkit.grading.remote.host;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** Arrays of primitives as bytes. Two such buffers are equal if the arrays are. */
final class PackedArrays {

    private static final int LENGTH_MAX = 1 << 24;

    private PackedArrays() {}

    /** The elements of such an array. */
    static ByteBuffer pack(Object array) {
        int length = length(Array.getLength(array));
        ByteBuffer bytes = ByteBuffer.allocate(length * width(array.getClass().getComponentType()));
        if (array instanceof byte[] all) {
            bytes.put(0, all);
        } else if (array instanceof char[] all) {
            bytes.asCharBuffer().put(all);
        } else if (array instanceof short[] all) {
            bytes.asShortBuffer().put(all);
        } else if (array instanceof int[] all) {
            bytes.asIntBuffer().put(all);
        } else if (array instanceof long[] all) {
            bytes.asLongBuffer().put(all);
        } else if (array instanceof float[] all) {
            bytes.asFloatBuffer().put(all);
        } else if (array instanceof double[] all) {
            bytes.asDoubleBuffer().put(all);
        } else {
            IntStream.range(0, length).forEach(i -> bytes.put(i, (byte) (Array.getBoolean(array, i) ? 1 : 0)));
        }
        return bytes;
    }

    /** A new array of that primitive type, with those elements. */
    static Object unpack(ByteBuffer bytes, Class<?> element) {
        Object array = Array.newInstance(element, bytes.capacity() / width(element));
        fill(array, bytes);
        return array;
    }

    private static void fill(Object array, ByteBuffer bytes) {
        if (array instanceof byte[] all) {
            bytes.get(0, all);
        } else if (array instanceof char[] all) {
            bytes.asCharBuffer().get(all);
        } else if (array instanceof short[] all) {
            bytes.asShortBuffer().get(all);
        } else if (array instanceof int[] all) {
            bytes.asIntBuffer().get(all);
        } else if (array instanceof long[] all) {
            bytes.asLongBuffer().get(all);
        } else if (array instanceof float[] all) {
            bytes.asFloatBuffer().get(all);
        } else if (array instanceof double[] all) {
            bytes.asDoubleBuffer().get(all);
        } else {
            IntStream.range(0, Array.getLength(array)).forEach(i -> Array.setBoolean(array, i, bytes.get(i) != 0));
        }
    }

    /** That length of an array, unless no message could hold so much. */
    private static int length(int length) {
        if (length > LENGTH_MAX) {
            throw new IllegalStateException("an array of " + length + " elements is too large to be sent");
        }
        return length;
    }

    private static int width(Class<?> element) {
        return switch (element.getName()) {
            case "long", "double" -> Long.BYTES;
            case "int", "float" -> Integer.BYTES;
            case "short", "char" -> Short.BYTES;
            default -> 1;
        };
    }
}
