package gossipkit.tests.quorum.history;

import gossipkit.net.Bytes;
import gossipkit.tests.Awkward;
import gossipkit.tests.quorum.model.QuorumWords;
import java.util.List;
import java.util.Optional;

/**
 * The payloads of "quorum" histories. They come in pairs (twins) that careless code confuses: equal as text or as
 * numbers, or with equal hash codes as arrays or as {@link Bytes}. Replay tokens hold their names or ordinals.
 */
public enum Payload {
    X("78"),
    Y("79"),
    Z("7a"),
    UPPER_CASE_Z("5a"),
    EMPTY(""),
    ZERO("00"),
    NO_TEXT("ff"),
    NO_TEXT_TWIN("fe"),
    ARRAY_HASH("001f"),
    ARRAY_HASH_TWIN("0100"),
    BYTES_HASH("9d810f951a97"),
    BYTES_HASH_TWIN("7652e7ee33b8"),
    ONE("01"),
    PADDED_ONE("0001"),
    OK("6f6b"),
    PADDED_OK("6f6b20"),
    AB("6162"),
    BA("6261"),
    /** Exactly maxPayload bytes. */
    FULL(null),
    /** Differs from {@link #FULL} in the last byte. */
    FULL_TWIN(null),
    /** One byte more than maxPayload. */
    TOO_LARGE(null),
    /** Too many bytes, but not too many characters. */
    TOO_LARGE_IN_BYTES(null),
    /** 256 bytes more than maxPayload. */
    FAR_TOO_LARGE(null),
    FAR_TOO_LARGE_TWIN(null),
    /** A different payload for each sender. */
    OWN_STORY(null);

    /** The payloads that do not depend on the group. */
    static final List<Payload> SMALL = List.of(values()).subList(0, FULL.ordinal());

    private static final int BYTE_VALUES = 256;

    private final String hex; // Null if bytes() computes the payload from maxPayload or the sender.

    Payload(String hex) {
        this.hex = hex;
    }

    Payload twin() {
        return values()[ordinal() ^ 1]; // Twins are declared next to each other. OWN_STORY has none.
    }

    /** A limit above {@link Awkward#HUGE} cannot be reached: then "full" and "too large" are only fairly long. */
    Bytes bytes(int maxPayload, int sender) {
        int full = maxPayload <= Awkward.HUGE ? maxPayload : Awkward.MANY;
        return switch (this) {
            case FULL -> Bytes.utf8("a".repeat(full));
            case FULL_TWIN -> Bytes.utf8("a".repeat(full - 1) + "b");
            case TOO_LARGE -> Bytes.utf8("a".repeat(full + 1));
            case TOO_LARGE_IN_BYTES -> Bytes.utf8("é".repeat(full / 2 + 1));
            case FAR_TOO_LARGE, FAR_TOO_LARGE_TWIN -> Bytes.utf8("a".repeat(full + BYTE_VALUES));
            case OWN_STORY -> Bytes.utf8("p" + sender);
            default -> Bytes.parse(hex);
        };
    }

    /** Returns the simpler payloads to try when a failing history is shrunk, the simplest first. */
    List<Payload> simpler() {
        return List.of(X, Y, Z, TOO_LARGE).stream()
                .filter(tame -> tame.compareTo(this) < 0)
                .toList();
    }

    Optional<String> awkward() {
        return Optional.ofNullable(
                switch (this) {
                    case X, Y, Z, TOO_LARGE, OWN_STORY -> null;
                    case EMPTY -> "an empty payload";
                    case FULL, FULL_TWIN -> "a payload as long as this one";
                    case TOO_LARGE_IN_BYTES -> "a payload with more bytes than characters";
                    case FAR_TOO_LARGE, FAR_TOO_LARGE_TWIN -> "a payload that is 256 bytes too large";
                    default -> "the payload " + QuorumWords.text(Bytes.parse(hex));
                });
    }
}
