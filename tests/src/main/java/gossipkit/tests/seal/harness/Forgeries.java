package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Sealed;
import java.util.Arrays;

/** The ways in which mallory changes a message in a history. */
final class Forgeries {

    /** How many there are, with the first, which changes nothing. */
    static final int COUNT = 10;

    private Forgeries() {}

    static Sealed of(Sealed message, int way) {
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
            default -> new Sealed(origin, number, time ^ 1, message.payload(), message.signature());
        };
    }

    private static Bytes withOtherEnd(Bytes bytes) {
        byte[] changed = Arrays.copyOf(bytes.toArray(), Math.max(1, bytes.size()));
        changed[changed.length - 1] ^= 1;
        return Bytes.of(changed);
    }
}
