package gossipkit.grading.remote.wire;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads what an {@link Encoder} wrote, or somebody who only pretends to: nothing is believed, lengths least of all. */
public final class Decoder {

    static final int NARROW = 0;
    static final int WIDE = 1;

    private final byte[] bytes;
    private int position;
    private int limit;

    /** Reads one value from a frame. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(Decoder from) throws IOException;
    }

    /** @param frame a whole frame without its length */
    public Decoder(byte[] frame) {
        this.bytes = frame;
        this.limit = frame.length;
    }

    /** Whether there is more to read. */
    public boolean hasMore() {
        return position < limit;
    }

    /** All that has not been read yet, without reading it. */
    public byte[] rest() {
        return Arrays.copyOfRange(bytes, position, limit);
    }

    /** Reads all that has not been read yet. */
    public byte[] takeRest() {
        byte[] rest = rest();
        position = limit;
        return rest;
    }

    /** Cuts off the end of the frame: as many bytes as its last four say, and those. */
    public byte[] takeTail() throws IOException {
        require(Integer.BYTES);
        int end = limit - Integer.BYTES;
        int length = i32At(end);
        if (length < 0 || length > end - position) {
            throw new IOException("the frame ends too early");
        }
        limit = end - length;
        return Arrays.copyOfRange(bytes, limit, end);
    }

    /** The next byte, 0 to 255. */
    public int u8() throws IOException {
        require(1);
        return bytes[position++] & 0xFF;
    }

    /** The next byte, as true or false. */
    public boolean bool() throws IOException {
        int value = u8();
        if (value > 1) {
            throw new IOException("neither true nor false: " + value);
        }
        return value == 1;
    }

    /** The next four bytes. */
    public int i32() throws IOException {
        require(Integer.BYTES);
        position += Integer.BYTES;
        return i32At(position - Integer.BYTES);
    }

    private int i32At(int at) {
        return bytes[at] << 24 | (bytes[at + 1] & 0xFF) << 16 | (bytes[at + 2] & 0xFF) << 8 | bytes[at + 3] & 0xFF;
    }

    /** The next eight bytes. */
    public long i64() throws IOException {
        return (long) i32() << Integer.SIZE | Integer.toUnsignedLong(i32());
    }

    /** The next eight bytes, as a number with a fraction. */
    public double f64() throws IOException {
        return Double.longBitsToDouble(i64());
    }

    /**
     * A number of things that follow.
     *
     * @param bytesEach how many bytes each takes at least
     * @throws IOException if so many cannot be in the frame
     */
    public int count(int bytesEach) throws IOException {
        int count = i32();
        if (count < 0) {
            throw new IOException("a negative count");
        }
        require((long) count * bytesEach);
        return count;
    }

    /** The next bytes, as many as were written together. */
    public byte[] blob() throws IOException {
        int length = count(1);
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** The next string. */
    public String text() throws IOException {
        return switch (u8()) {
            case NARROW -> narrow();
            case WIDE -> wide();
            default -> throw new IOException("no kind of text");
        };
    }

    private String narrow() throws IOException {
        int length = count(1);
        position += length;
        return new String(bytes, position - length, length, StandardCharsets.ISO_8859_1);
    }

    private String wide() throws IOException {
        char[] chars = new char[count(2)];
        for (int i = 0; i < chars.length; i++) {
            chars[i] = (char) (u8() << Byte.SIZE | u8());
        }
        return new String(chars);
    }

    private void require(long length) throws IOException {
        if (limit - position < length) {
            throw new IOException("the frame ends too early");
        }
    }

    /** The class files up to the end of the frame, by name. */
    public SortedMap<String, byte[]> classes() throws IOException {
        SortedMap<String, byte[]> classes = new TreeMap<>();
        while (hasMore()) {
            classes.put(text(), blob());
        }
        return classes;
    }
}
