package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Sealed;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is signed of a message: the bytes of rule S2, or a common mistake in them.
 *
 * @param fields in the order in which they are signed
 * @param counted whether names and payload follow their lengths
 */
public record Signing(List<Field> fields, boolean counted) {

    /** What rule S2 demands. */
    public static final Signing RULE = new Signing(List.of(Field.values()), true);

    private static final HexFormat HEX = HexFormat.of();

    /** What can be signed. */
    public enum Field {
        CLUSTER,
        ORIGIN,
        NUMBER,
        TIME,
        PAYLOAD;

        private byte[] bytes(String cluster, Sealed message, boolean counted) {
            return switch (this) {
                case CLUSTER -> bytes(Bytes.utf8(cluster), counted);
                case ORIGIN -> bytes(Bytes.utf8(message.origin()), counted);
                case NUMBER -> bytes(message.number());
                case TIME -> bytes(message.timeMillis());
                case PAYLOAD -> bytes(message.payload(), counted);
            };
        }

        private static byte[] bytes(long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        private static byte[] bytes(Bytes bytes, boolean counted) {
            return counted
                    ? ByteBuffer.allocate(Integer.BYTES + bytes.size())
                            .putInt(bytes.size())
                            .put(bytes.toArray())
                            .array()
                    : bytes.toArray();
        }
    }

    /** How that message was signed: the first that fits, or {@link #RULE} if none does. */
    static Signing find(Keyring keys, String cluster, Sealed message) {
        Stream<Signing> swaps = IntStream.range(1, RULE.fields.size()).mapToObj(Signing::swapped);
        return Stream.of(Stream.of(RULE), all(false), all(true), swaps)
                .flatMap(signings -> signings)
                .filter(signing -> signing.fits(keys, cluster, message))
                .findFirst()
                .orElse(RULE);
    }

    /** With all fields first: without its length, an empty payload cannot be told from a missing one. */
    private static Stream<Signing> all(boolean counted) {
        return IntStream.iterate((1 << Field.values().length) - 1, chosen -> chosen >= 0, chosen -> chosen - 1)
                .mapToObj(chosen -> new Signing(
                        Arrays.stream(Field.values())
                                .filter(field -> (chosen & 1 << field.ordinal()) != 0)
                                .toList(),
                        counted));
    }

    private static Signing swapped(int second) {
        List<Field> fields = new ArrayList<>(RULE.fields);
        Collections.swap(fields, second - 1, second);
        return new Signing(fields, true);
    }

    /** Whether the holder of those keys has signed that message so. */
    boolean fits(Keyring keys, String cluster, Sealed message) {
        return keys.sign(bytes(cluster, message)).equals(message.signature());
    }

    /** The bytes that are signed. */
    Bytes bytes(String cluster, Sealed message) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        fields.forEach(field -> all.writeBytes(field.bytes(cluster, message, counted)));
        return Bytes.of(all.toByteArray());
    }

    /** The same in hexadecimal, with a space after each field. */
    String text(String cluster, Sealed message) {
        return fields.stream()
                .map(field -> HEX.formatHex(field.bytes(cluster, message, counted)))
                .collect(Collectors.joining(" "));
    }

    /** {@code payload alone}, {@code cluster, origin, number, time, payload without their lengths}. */
    @Override
    public String toString() {
        String names = fields.stream()
                .map(field -> field.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
        return switch (fields.size()) {
            case 0 -> "nothing";
            case 1 -> names + " alone";
            default -> names + (counted ? "" : " without their lengths");
        };
    }
}
