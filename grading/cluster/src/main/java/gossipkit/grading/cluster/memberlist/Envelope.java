package gossipkit.grading.cluster.memberlist;

import gossipkit.grading.cluster.tls.HandshakeDiagnosis;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Adds and removes the two outer layers of a memberlist message: the cluster label and the encryption. All members of a
 * cluster must agree on both.
 *
 * <p>The label precedes each datagram and each request on a stream, but not the reply. Encryption authenticates the
 * label in all three.
 *
 * @param label keeps clusters apart; empty if the cluster has none
 * @param encryption empty if the cluster has no key
 */
public record Envelope(String label, Optional<Encryption> encryption) {

    public static final Envelope PLAIN = new Envelope("", Optional.empty());

    /** The length of a label is sent in one byte. */
    public static final int LABEL_BYTES_MAX = 255;

    /** @throws IllegalArgumentException if the label is too long */
    public Envelope {
        int bytes = label.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > LABEL_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the label has " + bytes + " bytes in UTF-8, but memberlist allows at most " + LABEL_BYTES_MAX);
        }
    }

    /** The label in a sentence: {@code the label "x"}, or {@code no label}. */
    public String describeLabel() {
        return describe(label);
    }

    private static String describe(String label) {
        return label.isEmpty() ? "no label" : "the label \"" + label + "\"";
    }

    int datagramOverhead() {
        return labelHeader().length + (encryption.isPresent() ? Encryption.OVERHEAD : 0);
    }

    byte[] wrapDatagram(byte... message) {
        return concat(
                labelHeader(),
                encryption.map(key -> key.encrypt(message, labelBytes())).orElse(message));
    }

    byte[] wrapRequest(byte... message) {
        return concat(labelHeader(), wrapReply(message));
    }

    byte[] wrapReply(byte... message) {
        if (encryption.isEmpty()) {
            return message;
        }
        byte[] header = encryptionHeader(message.length + Encryption.OVERHEAD);
        return concat(header, encryption.get().encrypt(message, concat(header, labelBytes())));
    }

    byte[] openDatagram(byte... datagram) throws IOException {
        byte[] message = requireLabel(new ByteArrayInputStream(datagram)).readAllBytes();
        return encryption.isPresent() ? decrypt(message, labelBytes()) : message;
    }

    InputStream openRequest(InputStream from) throws IOException {
        PushbackInputStream stream = new PushbackInputStream(from);
        int first = readByte(stream);
        if (first == HandshakeDiagnosis.FIRST_BYTE) {
            throw new ClusterMismatch(ClusterMismatch.Layer.TLS, HandshakeDiagnosis.USES_TLS);
        }
        stream.unread(first);
        return openReply(requireLabel(stream));
    }

    /** @param from must be limited in length: the sender says how much to read */
    InputStream openReply(InputStream from) throws IOException {
        PushbackInputStream stream = new PushbackInputStream(from);
        int type = readByte(stream);
        if (type > Type.REFUSAL) { // REFUSAL is the highest type that a message can have.
            throw new Malformed("unknown message type " + type);
        }
        if ((type == Type.ENCRYPTED) != encryption.isPresent()) {
            throw new ClusterMismatch(
                    ClusterMismatch.Layer.KEY,
                    encryption.isPresent()
                            ? "it does not encrypt its messages. Start this node without --encrypt."
                            : "it encrypts its messages. Give the cluster's key with --encrypt.");
        }
        if (encryption.isEmpty()) {
            stream.unread(type);
            return stream;
        }
        int length = ByteBuffer.wrap(read(stream, Integer.BYTES)).getInt();
        if (length < 0) {
            throw new Malformed("too long: " + Integer.toUnsignedString(length));
        }
        return new ByteArrayInputStream(decrypt(read(stream, length), concat(encryptionHeader(length), labelBytes())));
    }

    private InputStream requireLabel(InputStream from) throws IOException {
        PushbackInputStream stream = new PushbackInputStream(from);
        int type = readByte(stream);
        byte[] sendersLabel = {};
        if (type == Type.LABEL) {
            sendersLabel = read(stream, readByte(stream));
        } else {
            stream.unread(type);
        }
        if (!Arrays.equals(sendersLabel, labelBytes())) {
            throw new ClusterMismatch(
                    ClusterMismatch.Layer.LABEL,
                    "it has " + describe(new String(sendersLabel, StandardCharsets.UTF_8)) + ", but this node has "
                            + describeLabel() + ". If both belong to one cluster, check --label.");
        }
        return stream;
    }

    private byte[] decrypt(byte[] message, byte... authenticated) throws ClusterMismatch {
        try {
            return encryption.orElseThrow().decrypt(message, authenticated);
        } catch (Malformed e) {
            // A member that is too old for labels encrypts its error reply without ours, which looks like another key.
            throw new ClusterMismatch(
                    ClusterMismatch.Layer.KEY,
                    label.isEmpty()
                            ? "it does not use this node's key. Check --encrypt."
                            : "it does not use this node's key, or is too old for labels. Check --encrypt and --label.");
        }
    }

    private byte[] labelBytes() {
        return label.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] labelHeader() {
        byte[] bytes = labelBytes();
        return label.isEmpty() ? bytes : concat(new byte[] {(byte) Type.LABEL, (byte) bytes.length}, bytes);
    }

    private static byte[] encryptionHeader(int length) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(Type.ENCRYPTED)
                .putInt(length)
                .array();
    }

    private static int readByte(InputStream from) throws IOException {
        return Byte.toUnsignedInt(read(from, 1)[0]);
    }

    private static byte[] read(InputStream from, int length) throws IOException {
        byte[] bytes = from.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("cut short");
        }
        return bytes;
    }

    private static byte[] concat(byte[] first, byte... second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
