package gossipkit.sketch;

import java.util.HexFormat;

/**
 * The hash of an item: two <b>unsigned</b> numbers of 64 bits. Java shows half of them as negative.
 *
 * @param first decides the item's first bit position in a {@link Filter}, and its entry in the {@link Registers}
 * @param second decides how far its bit positions are apart
 */
public record Hash(long first, long second) {

    /** Both numbers in hexadecimal. */
    @Override
    public String toString() {
        return "first 0x" + HexFormat.of().toHexDigits(first) + ", second 0x"
                + HexFormat.of().toHexDigits(second);
    }
}
