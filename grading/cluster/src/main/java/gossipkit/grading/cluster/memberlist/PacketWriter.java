package gossipkit.grading.cluster.memberlist;

import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.Packet.Sender;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes datagrams and streams, as old members can read them, too. */
public final class PacketWriter {

    /** What passes every network in one piece. */
    static final int DATAGRAM_BYTES_MAX = 1_400;

    private static final int PARTS_MAX = 255;

    private final Envelope envelope;

    /** @param envelope that of the cluster */
    public PacketWriter(Envelope envelope) {
        this.envelope = envelope;
    }

    /** Datagrams that carry all those messages in their order: as few as possible. */
    public List<byte[]> datagrams(List<Packet> packets) {
        int room = DATAGRAM_BYTES_MAX - envelope.datagramOverhead();
        List<byte[]> datagrams = new ArrayList<>();
        List<byte[]> parts = new ArrayList<>();
        int length = 2;
        for (Packet packet : packets) {
            byte[] part = bytes(packet);
            int longer = Short.BYTES + part.length;
            if (!parts.isEmpty() && (length + longer > room || parts.size() == PARTS_MAX)) {
                datagrams.add(datagram(parts));
                parts.clear();
                length = 2;
            }
            parts.add(part);
            length += longer;
        }
        datagrams.add(datagram(parts));
        return datagrams;
    }

    private byte[] datagram(List<byte[]> parts) {
        return envelope.wrapDatagram(parts.size() == 1 ? parts.get(0) : compound(parts));
    }

    private static byte[] compound(List<byte[]> parts) {
        int length = parts.stream().mapToInt(part -> Short.BYTES + part.length).sum();
        ByteBuffer buffer = ByteBuffer.allocate(2 + length).put(Type.COMPOUND).put((byte) parts.size());
        parts.forEach(part -> buffer.putShort((short) part.length));
        parts.forEach(buffer::put);
        return buffer.array();
    }

    /** The message that opens a stream. */
    public byte[] request(Packet packet) {
        return envelope.wrapRequest(bytes(packet));
    }

    /** The answer on a stream that another member has opened. */
    public byte[] reply(Packet packet) {
        return envelope.wrapReply(bytes(packet));
    }

    private static byte[] bytes(Packet packet) {
        return switch (packet) {
            case Packet.Ping ping ->
                sender(new Fields().with("SeqNo", ping.seq()).with("Node", ping.node()), ping.sender())
                        .toMessage(Type.PING);
            case Packet.PingReq request -> {
                Fields fields = new Fields()
                        .with("SeqNo", request.seq())
                        .with("Target", IpAddress.bytes(request.target()))
                        .with("Port", request.target().port())
                        .with("Node", request.node())
                        .with("Nack", request.nack());
                yield sender(fields, request.sender()).toMessage(Type.PING_REQ);
            }
            case Packet.Ack(long seq) ->
                new Fields().with("SeqNo", seq).with("Payload", "").toMessage(Type.ACK);
            case Packet.Nack(long seq) -> new Fields().with("SeqNo", seq).toMessage(Type.NACK);
            case Alive alive -> aliveFields("Node", alive).toMessage(Type.ALIVE);
            case Packet.Suspect suspect -> accusation(suspect, suspect.from()).toMessage(Type.SUSPECT);
            case Packet.Dead dead -> accusation(dead, dead.from()).toMessage(Type.DEAD);
            case Packet.Refusal(String reason) ->
                new Fields().with("Error", reason).toMessage(Type.REFUSAL);
            case Packet.User user -> {
                byte[] content = user.content().toArray();
                yield ByteBuffer.allocate(1 + content.length)
                        .put(Type.USER)
                        .put(content)
                        .array();
            }
            case Exchange exchange -> exchange(exchange);
        };
    }

    private static Fields sender(Fields fields, Optional<Sender> sender) {
        sender.ifPresent(one -> fields.with("SourceAddr", IpAddress.bytes(one.address()))
                .with("SourcePort", one.address().port())
                .with("SourceNode", one.node()));
        return fields;
    }

    private static Fields accusation(Packet.Claim claim, String from) {
        return new Fields()
                .with("Incarnation", claim.incarnation())
                .with("Node", claim.node())
                .with("From", from);
    }

    private static Fields aliveFields(String name, Alive alive) {
        return new Fields()
                .with("Incarnation", alive.incarnation())
                .with(name, alive.node())
                .with("Addr", IpAddress.bytes(alive.address()))
                .with("Port", alive.address().port())
                .with("Meta", alive.meta())
                .with("Vsn", alive.versions());
    }

    private static byte[] exchange(Exchange exchange) {
        ByteArrayOutputStream to = new ByteArrayOutputStream();
        to.write(Type.EXCHANGE);
        byte[] application = exchange.application().toArray();
        new Fields()
                .with("Nodes", exchange.members().size())
                .with("UserStateLen", application.length)
                .with("Join", exchange.join())
                .appendTo(to);
        for (Entry entry : exchange.members()) {
            aliveFields("Name", entry.member())
                    .with("State", entry.state().ordinal())
                    .appendTo(to);
        }
        to.writeBytes(application);
        return to.toByteArray();
    }
}
