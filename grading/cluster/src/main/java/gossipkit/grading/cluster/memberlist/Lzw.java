package gossipkit.grading.cluster.memberlist;

import java.io.ByteArrayOutputStream;

/**
 * Reads what was compressed by Lempel, Ziv and Welch's method with codes of 9 to 12 bits, the least significant bit
 * first, as in GIF pictures.
 */
final class Lzw {

    private static final int CLEAR = 256;
    private static final int END = 257;
    private static final int NONE = -1;
    private static final int CODE_BITS_MIN = 9;
    private static final int CODE_BITS_MAX = 12;
    private static final int BYTE_MASK = 0xff;

    private final byte[] from;
    private final int bytesMax;
    private final ByteArrayOutputStream to = new ByteArrayOutputStream();
    /** For each code the one that it continues, and its last byte. */
    private final int[] prefixes = new int[1 << CODE_BITS_MAX];

    private final byte[] lasts = new byte[1 << CODE_BITS_MAX];
    private final byte[] reversed = new byte[1 << CODE_BITS_MAX];
    private int place;
    private int bits;
    private int bitCount;
    private int codeBits = CODE_BITS_MIN;
    /** The newest code; its string is known when the next one is read. */
    private int newest = END;

    private Lzw(byte[] from, int bytesMax) {
        this.from = from;
        this.bytesMax = bytesMax;
    }

    /** @throws Malformed if it is not compressed like that, or more than {@code bytesMax} come of it */
    static byte[] read(byte[] compressed, int bytesMax) throws Malformed {
        return new Lzw(compressed, bytesMax).read();
    }

    private byte[] read() throws Malformed {
        int previous = NONE;
        for (int code = next(); code != END; code = next()) {
            if (code == CLEAR) {
                newest = END;
                codeBits = CODE_BITS_MIN;
                previous = NONE;
                continue;
            }
            if (code > newest || previous == NONE && code > BYTE_MASK) {
                throw new Malformed("compressed data that make no sense");
            }
            byte first = write(code, previous);
            if (previous != NONE && newest < prefixes.length) {
                prefixes[newest] = previous;
                lasts[newest] = first;
            }
            previous = code;
            grow();
        }
        return to.toByteArray();
    }

    /** One more code is possible after each; once there are no more numbers, all stay as they are. */
    private void grow() {
        if (newest < prefixes.length) {
            newest++;
            if (newest == 1 << codeBits && codeBits < CODE_BITS_MAX) {
                codeBits++;
            }
        }
    }

    /** Writes the string of a code, and returns its first byte. The newest code is the one before and its first byte. */
    private byte write(int code, int previous) throws Malformed {
        boolean isNewest = code == newest;
        int length = isNewest ? 1 : 0;
        int part = isNewest ? previous : code;
        while (part > BYTE_MASK) {
            reversed[length++] = lasts[part];
            part = prefixes[part];
        }
        byte first = (byte) part;
        reversed[length++] = first;
        if (isNewest) {
            reversed[0] = first;
        }
        if (to.size() + length > bytesMax) {
            throw new Malformed("more than " + bytesMax + " bytes of compressed data");
        }
        while (length > 0) {
            to.write(reversed[--length]);
        }
        return first;
    }

    private int next() throws Malformed {
        while (bitCount < codeBits) {
            if (place == from.length) {
                throw new Malformed("compressed data without an end");
            }
            bits |= (from[place++] & BYTE_MASK) << bitCount;
            bitCount += Byte.SIZE;
        }
        int code = bits & (1 << codeBits) - 1;
        bits >>>= codeBits;
        bitCount -= codeBits;
        return code;
    }
}
