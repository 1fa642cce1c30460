package gossipkit.grading.cluster.memberlist;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.Packet.Sender;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.MemberState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PacketWriterTest {

    private static final Address HERE = Address.parse("127.0.0.1:7950");
    private static final Address THERE = Address.parse("[2001:db8:0:0:0:0:0:1]:7946");
    private static final Alive ALIVE =
            new Alive("web-1", 4_000_000_000L, THERE, Tags.bytes(Map.of("role", "web")), new Bytes("010502000000"));

    private static final List<Packet> ALL = List.of(
            new Packet.Ping(1, "web-1", Optional.of(new Sender("b", HERE))),
            new Packet.PingReq(2, "web-1", HERE, true, Optional.empty()),
            new Packet.Ack(3),
            new Packet.Nack(4),
            ALIVE,
            new Packet.Suspect("web-1", 1, "b"),
            new Packet.Dead("web-1", 1, "web-1"),
            new Packet.User(Bytes.of((byte) 1, (byte) 2)));

    static List<Envelope> envelopes() {
        Optional<Encryption> key = Optional.of(Recorded.key());
        return List.of(
                Envelope.PLAIN,
                new Envelope("", key),
                new Envelope("zürich", Optional.empty()),
                new Envelope("x".repeat(Envelope.LABEL_BYTES_MAX), key));
    }

    @ParameterizedTest
    @MethodSource("envelopes")
    void whatIsWrittenIsRead(Envelope envelope) throws IOException {
        PacketWriter writer = new PacketWriter(envelope);
        PacketReader reader = new PacketReader(envelope);
        assertThat(writer.datagrams(ALL))
                .singleElement()
                .satisfies(datagram -> assertThat(reader.datagram(datagram)).isEqualTo(ALL));
        Exchange exchange = new Exchange(
                List.of(new Entry(ALIVE, MemberState.LEFT)), true, Bytes.utf8("something of the application"));
        assertThat(reader.request(new ByteArrayInputStream(writer.request(exchange))))
                .contains(exchange);
        assertThat(reader.reply(new ByteArrayInputStream(writer.reply(exchange))))
                .contains(exchange);
    }

    @ParameterizedTest
    @MethodSource("envelopes")
    void manyMessagesTakeAsFewDatagramsAsFit(Envelope envelope) throws IOException {
        List<Packet> many = new ArrayList<>();
        for (long seq = 0; seq < 1_000; seq++) {
            many.add(new Packet.Suspect("web-" + seq, seq, "b"));
        }
        List<byte[]> datagrams = new PacketWriter(envelope).datagrams(many);
        List<Packet> read = new ArrayList<>();
        for (byte[] datagram : datagrams) {
            assertThat(datagram).hasSizeLessThanOrEqualTo(1_400);
            read.addAll(new PacketReader(envelope).datagram(datagram));
        }
        assertThat(read).isEqualTo(many);
        int bytes = datagrams.stream().mapToInt(datagram -> datagram.length).sum();
        assertThat(datagrams).hasSizeLessThanOrEqualTo(bytes / 1_300 + 1);
    }

    @Test
    void equalTagsAreEqualBytesAndComeBack() {
        Map<String, String> tags = Map.of("role", "web", "dc", "eu-1", "long", "x".repeat(100));
        assertThat(Tags.of(Tags.bytes(tags))).isEqualTo(tags);
        assertThat(Tags.bytes(new java.util.TreeMap<>(tags))).isEqualTo(Tags.bytes(tags));
        assertThat(Tags.of(Bytes.utf8("db"))).containsExactly(Map.entry("role", "db"));
        assertThat(Tags.of(Bytes.of())).isEmpty();
        assertThat(Tags.bytes(Map.of())).as("not a role without a name").isEqualTo(new Bytes("ff80"));
    }
}
