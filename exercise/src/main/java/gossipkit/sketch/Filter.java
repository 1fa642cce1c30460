package gossipkit.sketch;

import gossipkit.net.Bytes;
import java.util.HexFormat;

/**
 * A Bloom filter, as members send it to each other.
 *
 * @param shape its size
 * @param salt the number that was hashed together with each item; another salt moves all the bits
 * @param content exactly {@code shape.bytes()} bytes. Bit j is {@code 1 << (j % 8)} in byte j / 8, as in
 *     {@link java.util.BitSet}. The spare bits of the last byte are 0
 */
public record Filter(Shape shape, long salt, Bytes content) {

    /**
     * @throws NullPointerException if anything is null
     * @throws IllegalArgumentException if the content does not fit the shape
     */
    public Filter {
        if (content.size() != shape.bytes()) {
            throw new IllegalArgumentException(
                    "a filter of " + shape.bits() + " bits has " + shape.bytes() + " bytes, not " + content.size());
        }
        String hex = content.hex();
        int lastByte = HexFormat.fromHexDigits(hex, hex.length() - 2, hex.length());
        int usedBits = shape.bits() - Byte.SIZE * (shape.bytes() - 1);
        if (lastByte >> usedBits != 0) {
            throw new IllegalArgumentException(
                    "a filter of " + shape.bits() + " bits has a bit set after bit " + (shape.bits() - 1));
        }
    }
}
