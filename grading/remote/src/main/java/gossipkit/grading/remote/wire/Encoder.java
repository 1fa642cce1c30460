package gossipkit.grading.remote.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Map;

/** Writes numbers and text into a frame. It may be used again after {@link #clear()}. */
public final class Encoder {

    private final int bytesMax;
    private byte[] bytes;
    private int end = Integer.BYTES;

    /** @param bytesMax how long the frame may be */
    public Encoder(int bytesMax) {
        this.bytesMax = bytesMax;
        this.bytes = new byte[Math.min(bytesMax, 1 << 10)];
    }

    /** Starts anew. */
    public void clear() {
        end = Integer.BYTES;
    }

    /** Where the next thing goes, for {@link #cutTo}. */
    public int position() {
        return end;
    }

    /** Takes back all that was written since. */
    public void cutTo(int position) {
        end = position;
    }

    /** Writes one byte. */
    public void u8(int value) {
        room(1);
        bytes[end++] = (byte) value;
    }

    /** Writes 0 or 1. */
    public void bool(boolean value) {
        u8(value ? 1 : 0);
    }

    /** Writes four bytes. */
    public void i32(int value) {
        room(Integer.BYTES);
        i32At(end, value);
        end += Integer.BYTES;
    }

    /** Writes four bytes over what is there. */
    void i32At(int position, int value) {
        bytes[position] = (byte) (value >>> 24);
        bytes[position + 1] = (byte) (value >>> 16);
        bytes[position + 2] = (byte) (value >>> 8);
        bytes[position + 3] = (byte) value;
    }

    /** Writes eight bytes. */
    public void i64(long value) {
        i32((int) (value >>> Integer.SIZE));
        i32((int) value);
    }

    /** Writes eight bytes. */
    public void f64(double value) {
        i64(Double.doubleToRawLongBits(value));
    }

    /** Writes bytes and how many they are. */
    public void blob(byte[] value) {
        i32(value.length);
        raw(value);
    }

    /**
     * Writes any string, half surrogate pairs included, so that it comes out the same.
     *
     * @throws TooMuch if it is longer than a frame may be
     */
    public void text(String value) {
        int start = end;
        u8(Decoder.NARROW);
        i32(value.length());
        room(value.length());
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            if (next > 0xFF) {
                cutTo(start);
                wide(value);
                return;
            }
            bytes[end++] = (byte) next;
        }
    }

    private void wide(String value) {
        u8(Decoder.WIDE);
        i32(value.length());
        room(2L * value.length());
        for (int i = 0; i < value.length(); i++) {
            bytes[end++] = (byte) (value.charAt(i) >>> 8);
            bytes[end++] = (byte) value.charAt(i);
        }
    }

    /** What was written since a position. */
    public byte[] bytesSince(int position) {
        return Arrays.copyOfRange(bytes, position, end);
    }

    /** Writes what {@link #bytesSince} gave. */
    public void raw(byte[] value) {
        room(value.length);
        System.arraycopy(value, 0, bytes, end, value.length);
        end += value.length;
    }

    /** Small enough for the JIT compiler to inline. */
    private void room(long more) {
        if (end + more > bytes.length) {
            grow(more);
        }
    }

    private void grow(long more) {
        if (end + more > bytesMax) {
            throw new TooMuch("more than " + bytesMax + " bytes in one answer");
        }
        bytes = Arrays.copyOf(bytes, (int) Math.min(bytesMax, Math.max(end + more, 2L * bytes.length)));
    }

    void writeFrameTo(OutputStream out) throws IOException {
        i32At(0, end - Integer.BYTES);
        out.write(bytes, 0, end);
    }

    /** Writes class files with their names. They must be the last thing in a frame. */
    public void classes(Map<String, byte[]> classes) {
        classes.forEach((name, classFile) -> {
            text(name);
            blob(classFile);
        });
    }
}
