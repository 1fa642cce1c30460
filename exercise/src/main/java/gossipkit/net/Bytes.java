package gossipkit.net;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * An immutable string of bytes. Two are equal if their contents are. They are ordered like unsigned bytes; where one
 * begins the other, the shorter comes first.
 *
 * @param hex two small hexadecimal digits for each byte: {@code 00ff}
 */
public record Bytes(String hex) implements Comparable<Bytes> {

    private static final HexFormat HEX = HexFormat.of();

    /**
     * The value of each Latin-1 character as a lower-case hexadecimal digit, or -1. A submission may convert millions
     * of hashes within the grader's CPU limit, and a table is faster than {@link HexFormat#parseHex}.
     */
    private static final int[] DIGIT_VALUES = new int[256];

    static {
        for (int character = 0; character < DIGIT_VALUES.length; character++) {
            DIGIT_VALUES[character] = "0123456789abcdef".indexOf(character);
        }
    }

    /** @throws IllegalArgumentException if the text is not made of such pairs of digits */
    public Bytes {
        if (hex == null || !isLowerCaseHex(hex)) {
            // Called only for its exception, which is more specific. It accepts upper case.
            HEX.parseHex(hex);
            throw new IllegalArgumentException("not small hexadecimal digits: " + hex);
        }
    }

    private static boolean isLowerCaseHex(String text) {
        // A character outside Latin-1 becomes '?', which is not a digit.
        for (byte character : text.getBytes(StandardCharsets.ISO_8859_1)) {
            if (DIGIT_VALUES[Byte.toUnsignedInt(character)] < 0) {
                return false;
            }
        }
        return text.length() % 2 == 0;
    }

    /** Those bytes. */
    public static Bytes of(byte... bytes) {
        return new Bytes(HEX.formatHex(bytes));
    }

    /** The text in UTF-8. */
    public static Bytes utf8(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads what {@link #hex} gives.
     *
     * @throws IllegalArgumentException if the text is no such thing
     */
    public static Bytes parse(String hex) {
        return new Bytes(hex);
    }

    /** How many bytes there are. */
    public int size() {
        return hex.length() / 2;
    }

    /** A copy of the bytes. */
    public byte[] toArray() {
        byte[] digits = hex.getBytes(StandardCharsets.ISO_8859_1);
        byte[] bytes = new byte[size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (16 * DIGIT_VALUES[digits[2 * i]] + DIGIT_VALUES[digits[2 * i + 1]]);
        }
        return bytes;
    }

    /** As {@link #toString}, but {@code ""} with its quotes if there are no bytes, so that a reader sees the value. */
    public String visible() {
        return hex.isEmpty() ? "\"\"" : hex;
    }

    // Digits are ordered as the bytes are.
    @Override
    public int compareTo(Bytes other) {
        return hex.compareTo(other.hex);
    }

    @Override
    public String toString() {
        return hex;
    }
}
