package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Sealed;
import java.util.Arrays;

/** The ways in which a message of a history is forged: mallory changes it, or a member signs in another's name. */
final class Forgeries {

    /** How many there are, with the first, which changes nothing. */
    static final int COUNT = 13;

    /** From this one on, the signature is a true one on the same bytes, but of another member. */
    static final int FIRST_OF_MEMBER = 10;

    private Forgeries() {}

    /** @param neighbour who brings it */
    static Sealed of(Sealed message, int way, String neighbour, Scene scene) {
        byte[] signature = message.signature().toArray();
        String origin = message.origin();
        long number = message.number();
        long time = message.timeMillis();
        return switch (way) {
            case 0 -> message;
            case 1 -> Scene.forged(message, "node3 leaves");
            case 2 -> Scene.withSignature(message, Bytes.of());
            case 3 ->
                Scene.withSignature(message, Bytes.of(Arrays.copyOf(signature, Math.max(0, signature.length - 1))));
            case 4 -> Scene.withSignature(message, Bytes.of(Arrays.copyOf(signature, signature.length + 1)));
            case 5 -> new Sealed(origin, number ^ 1L << 40, time, message.payload(), message.signature());
            case 6 -> new Sealed(Scene.DAVE, number, time, message.payload(), message.signature());
            case 7 -> Scene.withSignature(message, withOtherEnd(message.signature()));
            case 8 -> new Sealed(origin, number, time, withOtherEnd(message.payload()), message.signature());
            case 9 -> new Sealed(origin, number, time ^ 1, message.payload(), message.signature());
            case 10 -> scene.signedBy(Scene.address(neighbour).host(), message);
            case 11 -> scene.signedBy(Scene.ALICE, message);
            default -> scene.signedBy(Scene.DAVE, message);
        };
    }

    private static Bytes withOtherEnd(Bytes bytes) {
        byte[] changed = Arrays.copyOf(bytes.toArray(), Math.max(1, bytes.size()));
        changed[changed.length - 1] ^= 1;
        return Bytes.of(changed);
    }
}
