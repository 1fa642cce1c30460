package gossipkit.sketch;

import java.util.HexFormat;

/**
 * The hash of an item: two <b>unsigned</b> numbers of 64 bits. Java shows half of them as negative.
 *
 * @param first decides where the item's positions start, and its register and rank
 * @param second decides how far its positions are apart
 */
public record Hash(long first, long second) {

    /** Both numbers in hexadecimal. */
    @Override
    public String toString() {
        return "first 0x" + HexFormat.of().toHexDigits(first) + ", second 0x"
                + HexFormat.of().toHexDigits(second);
    }
}
