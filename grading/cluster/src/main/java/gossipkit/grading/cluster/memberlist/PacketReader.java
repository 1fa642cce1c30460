package gossipkit.grading.cluster.memberlist;

import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.Packet.Sender;
import gossipkit.net.Bytes;
import gossipkit.swim.MemberState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import org.apache.commons.io.input.BoundedInputStream;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;

/** Reads datagrams and streams. Whatever comes, it ends soon and takes little memory, or is {@link Malformed}. */
public final class PacketReader {

    /** Of a datagram, and of what it is when it is no longer compressed. */
    private static final int DATAGRAM_BYTES_MAX = 1 << 17;

    /** Some hundred bytes for each of ten thousand members. */
    private static final int STREAM_BYTES_MAX = 1 << 23;

    private static final int MEMBERS_MAX = 10_000;
    private static final int WRAPPINGS_MAX = 8;
    private static final String BAD_MSGPACK = "invalid or incomplete msgpack";

    private final Envelope envelope;

    /** @param envelope that of the cluster: a message in any other is a {@link ClusterMismatch} */
    public PacketReader(Envelope envelope) {
        this.envelope = envelope;
    }

    /**
     * All messages in a datagram, in their order.
     *
     * @throws Malformed if one of them is broken
     */
    public List<Packet> datagram(byte... bytes) throws Malformed {
        List<Packet> packets = new ArrayList<>();
        try {
            unwrap(envelope.openDatagram(bytes), 0, packets);
        } catch (MessagePackException | IllegalArgumentException e) {
            throw new Malformed(BAD_MSGPACK, e);
        } catch (Malformed e) {
            throw e;
        } catch (IOException e) {
            throw new Malformed("cut short", e);
        }
        return packets;
    }

    private static void unwrap(byte[] bytes, int depth, List<Packet> to) throws IOException {
        if (bytes.length == 0 || depth > WRAPPINGS_MAX) {
            throw new Malformed(bytes.length == 0 ? "an empty message" : "wrapped too often");
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
        switch (bytes[0]) {
            case Type.COMPOUND -> compound(buffer, depth, to);
            case Type.COMPRESSED ->
                unwrap(decompressed(unpacker(rest(buffer)), DATAGRAM_BYTES_MAX, DATAGRAM_BYTES_MAX), depth + 1, to);
            case Type.CRC -> unwrap(checked(buffer), depth + 1, to);
            case Type.USER -> to.add(new Packet.User(Bytes.of(rest(buffer))));
            default ->
                packet(bytes[0], unpacker(rest(buffer)), DATAGRAM_BYTES_MAX).ifPresent(to::add);
        }
    }

    private static void compound(ByteBuffer buffer, int depth, List<Packet> to) throws IOException {
        require(buffer.remaining() > 0, "a compound message without a count");
        int[] lengths = new int[Byte.toUnsignedInt(buffer.get())];
        require(buffer.remaining() >= lengths.length * Short.BYTES, "a compound message without its lengths");
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = Short.toUnsignedInt(buffer.getShort());
        }
        for (int length : lengths) {
            require(buffer.remaining() >= length, "a compound message that is cut off");
            byte[] part = new byte[length];
            buffer.get(part);
            unwrap(part, depth + 1, to);
        }
    }

    private static byte[] checked(ByteBuffer buffer) throws Malformed {
        require(buffer.remaining() > Integer.BYTES, "a checksum of nothing");
        long expected = Integer.toUnsignedLong(buffer.getInt());
        byte[] rest = rest(buffer);
        CRC32 crc = new CRC32();
        crc.update(rest);
        require(crc.getValue() == expected, "damaged on its way");
        return rest;
    }

    private static byte[] decompressed(MessageUnpacker from, int bytesMax, int clearMax) throws IOException {
        Fields fields = Fields.read(from, bytesMax);
        require(fields.number("Algo") == 0, "compressed in an unknown way");
        return Lzw.read(fields.raw("Buf"), clearMax);
    }

    /**
     * The message that opens a stream; empty if it is of a kind that this kit has no use for.
     *
     * @throws IOException if the stream ends, or what comes is {@link Malformed}
     */
    public Optional<Packet> request(InputStream from) throws IOException {
        return message(envelope.openRequest(limited(from)));
    }

    /** As {@link #request}, for the answer on a stream that this node has opened. */
    public Optional<Packet> reply(InputStream from) throws IOException {
        return message(envelope.openReply(limited(from)));
    }

    private static InputStream limited(InputStream from) throws IOException {
        return BoundedInputStream.builder()
                .setInputStream(from)
                .setMaxCount(STREAM_BYTES_MAX + 1L)
                .setOnMaxCount((max, count) -> {
                    throw new Malformed("a stream without an end");
                })
                .get();
    }

    private static Optional<Packet> message(InputStream clear) throws IOException {
        int type = clear.read();
        require(type >= 0, "an empty message");
        try {
            return packet(type, MessagePack.newDefaultUnpacker(clear), STREAM_BYTES_MAX);
        } catch (MessagePackException | IllegalArgumentException e) {
            throw new Malformed(BAD_MSGPACK, e);
        }
    }

    private static Optional<Packet> packet(int type, MessageUnpacker from, int bytesMax) throws IOException {
        if (type == Type.COMPRESSED) {
            byte[] clear = decompressed(from, bytesMax, STREAM_BYTES_MAX);
            require(clear.length > 0 && clear[0] != Type.COMPRESSED, "compressed without a message");
            return packet(clear[0], unpacker(Arrays.copyOfRange(clear, 1, clear.length)), STREAM_BYTES_MAX);
        }
        if (!Type.isKnown(type)) {
            return Optional.empty();
        }
        Fields fields = Fields.read(from, bytesMax);
        String node = fields.text("Node");
        return Optional.of(
                switch (type) {
                    case Type.PING -> new Packet.Ping(fields.number("SeqNo"), node, sender(fields));
                    case Type.PING_REQ ->
                        new Packet.PingReq(
                                fields.number("SeqNo"),
                                node,
                                IpAddress.of(fields.raw("Target"), fields.number("Port")),
                                fields.flag("Nack"),
                                sender(fields));
                    case Type.ACK -> new Packet.Ack(fields.number("SeqNo"));
                    case Type.NACK -> new Packet.Nack(fields.number("SeqNo"));
                    case Type.SUSPECT -> new Packet.Suspect(node, fields.number("Incarnation"), fields.text("From"));
                    case Type.DEAD -> new Packet.Dead(node, fields.number("Incarnation"), fields.text("From"));
                    case Type.ALIVE -> alive(node, fields);
                    case Type.REFUSAL -> new Packet.Refusal(fields.text("Error"));
                    default -> exchange(fields, from);
                });
    }

    private static Optional<Sender> sender(Fields fields) throws Malformed {
        byte[] address = fields.raw("SourceAddr");
        return address.length == 0
                ? Optional.empty()
                : Optional.of(
                        new Sender(fields.text("SourceNode"), IpAddress.of(address, fields.number("SourcePort"))));
    }

    private static Alive alive(String node, Fields fields) throws Malformed {
        return new Alive(
                node,
                fields.number("Incarnation"),
                IpAddress.of(fields.raw("Addr"), fields.number("Port")),
                fields.bytes("Meta"),
                fields.bytes("Vsn"));
    }

    private static Exchange exchange(Fields header, MessageUnpacker from) throws IOException {
        long count = header.number("Nodes");
        require(count >= 0 && count <= MEMBERS_MAX, "a cluster of " + count + " members");
        List<Entry> members = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            Fields fields = Fields.read(from, STREAM_BYTES_MAX);
            long state = fields.number("State");
            require(state >= 0 && state < MemberState.values().length, "an unknown state: " + state);
            members.add(new Entry(alive(fields.text("Name"), fields), MemberState.values()[(int) state]));
        }
        long length = header.number("UserStateLen");
        require(length >= 0 && length <= STREAM_BYTES_MAX, "too long: " + length);
        return new Exchange(members, header.flag("Join"), Bytes.of(from.readPayload((int) length)));
    }

    private static MessageUnpacker unpacker(byte... bytes) {
        return MessagePack.newDefaultUnpacker(bytes);
    }

    private static byte[] rest(ByteBuffer buffer) {
        byte[] rest = new byte[buffer.remaining()];
        buffer.get(rest);
        return rest;
    }

    private static void require(boolean holds, String otherwise) throws Malformed {
        if (!holds) {
            throw new Malformed(otherwise);
        }
    }
}
