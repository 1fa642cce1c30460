package gossipkit.grading.cluster.memberlist;

import gossipkit.net.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The frame that Alertmanager sends over TLS in place of a UDP datagram: a length, and a protobuf message with four
 * fields. It is encoded by hand, because a protobuf library would be larger than all of the kit's cluster code.
 *
 * @param isPacket the field "kind": 1 (true) for a datagram, 0 (false) if the connection is a plain stream from here on
 * @param sender where the sender of a packet listens, as {@code host:port}
 */
public record TlsFrame(boolean isPacket, String sender, Bytes datagram) {

    /** The first frame of a stream. */
    public static final TlsFrame STREAM = new TlsFrame(false, "", Bytes.of());

    /** The largest datagram, and room for the other fields. */
    public static final int BYTES_MAX = (1 << 16) + 1_024;

    private static final int VERSION_FIELD = 1;
    private static final int KIND_FIELD = 2;
    private static final int SENDER_FIELD = 3;
    private static final int DATAGRAM_FIELD = 4;
    private static final int TYPE_BITS = 3;
    private static final int VARINT = 0;
    private static final int LENGTH_DELIMITED = 2;
    private static final int VARINT_BITS = 7;

    /** Write these bytes at once: Alertmanager reads one frame from each TLS record. */
    public byte[] bytes() {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        writeField(message, VERSION_FIELD, "v0.1.0".getBytes(StandardCharsets.UTF_8));
        if (isPacket) {
            writeVarint(message, KIND_FIELD << TYPE_BITS | VARINT);
            writeVarint(message, 1);
            writeField(message, SENDER_FIELD, sender.getBytes(StandardCharsets.UTF_8));
            writeField(message, DATAGRAM_FIELD, datagram.toArray());
        }
        return ByteBuffer.allocate(Integer.BYTES + message.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(message.size())
                .put(message.toByteArray())
                .array();
    }

    private static void writeField(ByteArrayOutputStream to, int number, byte... value) {
        writeVarint(to, number << TYPE_BITS | LENGTH_DELIMITED);
        writeVarint(to, value.length);
        to.writeBytes(value);
    }

    private static void writeVarint(ByteArrayOutputStream to, int value) {
        int rest = value;
        for (; rest > Byte.MAX_VALUE; rest >>>= VARINT_BITS) {
            to.write(rest | Byte.MIN_VALUE);
        }
        to.write(rest);
    }

    /**
     * Reads one frame and not a byte more; empty if the connection has ended before it.
     *
     * @throws Malformed if the frame is too long, or is not a valid protobuf message
     */
    public static Optional<TlsFrame> read(InputStream from) throws IOException {
        byte[] header = from.readNBytes(Integer.BYTES);
        if (header.length == 0) {
            return Optional.empty();
        }
        int length = requireComplete(header, Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .getInt();
        if (length < 0 || length > BYTES_MAX) {
            throw new Malformed("a frame of " + Integer.toUnsignedString(length) + " bytes");
        }
        return Optional.of(parse(requireComplete(from.readNBytes(length), length)));
    }

    private static ByteBuffer requireComplete(byte[] bytes, int length) throws EOFException {
        if (bytes.length < length) {
            throw new EOFException("cut short");
        }
        return ByteBuffer.wrap(bytes);
    }

    private static TlsFrame parse(ByteBuffer message) throws Malformed {
        boolean isPacket = false;
        byte[] sender = {};
        byte[] datagram = {};
        while (message.hasRemaining()) {
            long tag = readVarint(message);
            long type = tag & (1 << TYPE_BITS) - 1;
            long value = readVarint(message);
            if (type == LENGTH_DELIMITED && value >= 0 && value <= message.remaining()) {
                byte[] bytes = new byte[(int) value];
                message.get(bytes);
                sender = tag >> TYPE_BITS == SENDER_FIELD ? bytes : sender;
                datagram = tag >> TYPE_BITS == DATAGRAM_FIELD ? bytes : datagram;
            } else if (type != VARINT || tag >> TYPE_BITS == KIND_FIELD && value != 0 && value != 1) {
                throw new Malformed("a frame with an unknown field");
            } else if (tag >> TYPE_BITS == KIND_FIELD) {
                isPacket = value == 1;
            }
        }
        return new TlsFrame(isPacket, new String(sender, StandardCharsets.UTF_8), Bytes.of(datagram));
    }

    private static long readVarint(ByteBuffer from) throws Malformed {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && from.hasRemaining(); shift += VARINT_BITS) {
            byte next = from.get();
            value |= (long) (next & Byte.MAX_VALUE) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new Malformed("a frame with a broken number");
    }
}
