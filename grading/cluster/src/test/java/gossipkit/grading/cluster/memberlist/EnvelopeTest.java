package gossipkit.grading.cluster.memberlist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnvelopeTest {

    private static final Packet ACK = new Packet.Ack(1);

    private static Envelope labelled(String label) {
        return new Envelope(label, Optional.empty());
    }

    @Test
    void datagramsAndRequestsStartWithTheLabelButRepliesDoNot() {
        Envelope envelope = labelled("ab");
        assertThat(envelope.wrapDatagram((byte) 7)).asHexString().isEqualTo("F402616207");
        assertThat(envelope.wrapRequest((byte) 7)).asHexString().isEqualTo("F402616207");
        assertThat(envelope.wrapReply((byte) 7)).asHexString().isEqualTo("07");
    }

    @ParameterizedTest
    @CsvSource({"blue, ''", "'', blue", "blue, Blue", "blue, blue2"})
    void aMessageWithAnotherLabelIsRefused(String theirs, String ours) {
        PacketWriter writer = new PacketWriter(labelled(theirs));
        PacketReader reader = new PacketReader(labelled(ours));
        assertThatThrownBy(() -> reader.datagram(writer.datagrams(List.of(ACK)).get(0)))
                .isInstanceOf(ClusterMismatch.class)
                .hasMessageContainingAll(theirs, ours, "--label");
        assertThatThrownBy(() -> reader.request(new ByteArrayInputStream(writer.request(ACK))))
                .isInstanceOf(ClusterMismatch.class);
    }

    /** memberlist authenticates the label of a datagram; on a stream, the type, the length and then the label. */
    @Test
    void encryptionAuthenticatesTheLabel() throws Malformed {
        Encryption key = Recorded.key();
        Envelope envelope = new Envelope("ab", Optional.of(key));
        byte[] datagram = envelope.wrapDatagram((byte) 7);
        byte[] reply = envelope.wrapReply((byte) 7);
        HexFormat hex = HexFormat.of();
        assertThat(key.decrypt(Arrays.copyOfRange(datagram, 4, datagram.length), hex.parseHex("6162")))
                .containsExactly(7);
        assertThat(key.decrypt(Arrays.copyOfRange(reply, 5, reply.length), hex.parseHex("0a0000001e6162")))
                .containsExactly(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "f4", "f40261", "f4026162"})
    void aDatagramThatEndsInOrAfterItsLabelIsMalformed(String hex) {
        assertThatThrownBy(() ->
                        new PacketReader(labelled("ab")).datagram(HexFormat.of().parseHex(hex)))
                .isExactlyInstanceOf(Malformed.class);
    }

    @Test
    void theLimitOfALabelCountsBytes() {
        assertThatThrownBy(() -> labelled("ü".repeat(128)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("256 bytes", "at most 255");
    }
}
