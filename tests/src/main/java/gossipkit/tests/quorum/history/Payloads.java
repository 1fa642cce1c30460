package gossipkit.tests.quorum.history;

import gossipkit.net.Bytes;
import gossipkit.tests.Awkward;
import java.util.List;
import java.util.stream.Stream;

/** The payloads of moves, by number. Two numbers that differ only in the lowest bit are twins: easy to mix up. */
public final class Payloads {

    public static final int X = 0;
    public static final int Y = 1;
    public static final int Z = 2;
    public static final int EMPTY = 4;

    /** Exactly maxPayload bytes. Its twin differs in the last byte. */
    public static final int FULL = -1;

    /** One byte more than maxPayload. Its twin has too many bytes, but not too many characters. */
    public static final int TOO_LARGE = -3;

    /** 256 bytes more than maxPayload. */
    static final int FAR_TOO_LARGE = -5;

    /** Another one for each sender. */
    static final int OWN_STORY = -7;

    /** More than a short can count. */
    static final int LARGEST_BYTES = Awkward.HUGE;

    /** Twins are equal if taken for text or for a number, or have equal hash codes as arrays or as {@link Bytes}. */
    static final List<Bytes> SMALL = Stream.of(
                    "78",
                    "79",
                    "7a",
                    "5a",
                    "",
                    "00",
                    "ff",
                    "fe",
                    "001f",
                    "0100",
                    "9d810f951a97",
                    "7652e7ee33b8",
                    "01",
                    "0001",
                    "6f6b",
                    "6f6b20",
                    "6162",
                    "6261")
            .map(Bytes::parse)
            .toList();

    private static final int BYTE_VALUES = 256;

    private Payloads() {}

    static int twin(int payload) {
        return payload ^ 1;
    }

    /** A limit above {@link #LARGEST_BYTES} cannot be reached: then "full" and "too large" are only fairly long. */
    static Bytes of(int payload, int maxPayload, int sender) {
        if (payload >= 0) {
            return SMALL.get(payload);
        }
        int full = maxPayload <= LARGEST_BYTES ? maxPayload : Awkward.MANY;
        String text = switch (payload) {
            case FULL -> "a".repeat(full);
            case FULL ^ 1 -> "a".repeat(full - 1) + "b";
            case TOO_LARGE -> "a".repeat(full + 1);
            case TOO_LARGE ^ 1 -> "é".repeat(full / 2 + 1);
            case FAR_TOO_LARGE, FAR_TOO_LARGE ^ 1 -> "a".repeat(full + BYTE_VALUES);
            default -> "p" + sender;
        };
        return Bytes.utf8(text);
    }
}
