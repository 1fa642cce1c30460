package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Sealed;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The ways in which a "seal" history forges a message: the attacker mallory changes it, or a member signs in another's
 * name. Replay tokens hold the names or the ordinals.
 */
public enum Forgery {
    NONE,
    PAYLOAD,
    EMPTY_SIGNATURE,
    SHORTER_SIGNATURE,
    LONGER_SIGNATURE,
    NUMBER,
    ORIGIN,
    END_OF_SIGNATURE,
    END_OF_PAYLOAD,
    TIME,
    SIGNED_BY_NEIGHBOUR,
    SIGNED_BY_ALICE,
    SIGNED_BY_DAVE;

    /** Returns the forged message, which the given neighbour will bring. */
    Sealed of(Sealed message, String neighbour, Scene scene) {
        byte[] signature = message.signature().toArray();
        String origin = message.origin();
        long number = message.number();
        long time = message.timeMillis();
        return switch (this) {
            case NONE -> message;
            case PAYLOAD -> Scene.forged(message, "node3 leaves");
            case EMPTY_SIGNATURE -> Scene.withSignature(message, Bytes.of());
            case SHORTER_SIGNATURE ->
                Scene.withSignature(message, Bytes.of(Arrays.copyOf(signature, Math.max(0, signature.length - 1))));
            case LONGER_SIGNATURE ->
                Scene.withSignature(message, Bytes.of(Arrays.copyOf(signature, signature.length + 1)));
            case NUMBER -> new Sealed(origin, number ^ 1L << 40, time, message.payload(), message.signature());
            case ORIGIN -> new Sealed(Scene.DAVE, number, time, message.payload(), message.signature());
            case END_OF_SIGNATURE -> Scene.withSignature(message, withLastByteChanged(message.signature()));
            case END_OF_PAYLOAD ->
                new Sealed(origin, number, time, withLastByteChanged(message.payload()), message.signature());
            case TIME -> new Sealed(origin, number, time ^ 1, message.payload(), message.signature());
            case SIGNED_BY_NEIGHBOUR -> scene.signedBy(Scene.address(neighbour).host(), message);
            case SIGNED_BY_ALICE -> scene.signedBy(Scene.ALICE, message);
            case SIGNED_BY_DAVE -> scene.signedBy(Scene.DAVE, message);
        };
    }

    /** Describes the forgery for a report, if a diagram would not show it. */
    Optional<String> description() {
        return Optional.ofNullable(
                switch (this) {
                    case EMPTY_SIGNATURE -> "an empty signature";
                    case SHORTER_SIGNATURE -> "a true signature without its last byte";
                    case LONGER_SIGNATURE -> "a true signature with one more byte";
                    case END_OF_SIGNATURE -> "a signature in which only the last byte is wrong";
                    case END_OF_PAYLOAD -> "a forgery that changes only the last byte of the payload";
                    case NUMBER, ORIGIN, TIME -> "a forgery that changes only the " + name().toLowerCase(Locale.ROOT);
                    default -> null;
                });
    }

    private static Bytes withLastByteChanged(Bytes bytes) {
        byte[] changed = Arrays.copyOf(bytes.toArray(), Math.max(1, bytes.size()));
        changed[changed.length - 1] ^= 1;
        return Bytes.of(changed);
    }
}
