package gossipkit.grading.cluster.memberlist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class PacketReaderTest {

    @Example
    void understandsWhatRealMembersSend() throws IOException {
        for (Recorded recorded : Recorded.all()) {
            PacketReader reader = new PacketReader(recorded.envelope());
            String read = recorded.stream()
                    ? reader.request(new ByteArrayInputStream(recorded.bytes()))
                            .orElseThrow()
                            .toString()
                    : reader.datagram(recorded.bytes()).toString();
            assertThat(read).as("%s", recorded).isEqualTo(recorded.says());
        }
    }

    @Example
    void aClusterWithAKeyHearsNobodyWithoutIt() {
        PacketReader withKey = new PacketReader(new Envelope("", Optional.of(Recorded.key())));
        PacketReader withAnother =
                new PacketReader(new Envelope("", Optional.of(Encryption.of("MTIzNDU2Nzg5MDEyMzQ1Ng=="))));
        for (Recorded recorded : Recorded.all()) {
            PacketReader reader = recorded.envelope().encryption().isPresent() ? withAnother : withKey;
            assertThatThrownBy(() -> read(reader, recorded.stream(), recorded.bytes()))
                    .as("%s", recorded)
                    .isInstanceOf(Malformed.class);
        }
    }

    /** Where a message is damaged, it says something else or nothing; it breaks nothing, and takes no time. */
    @Property
    void damagedMessagesAreReadOrRefused(@ForAll("recordings") Recorded recorded, @ForAll Random random) {
        byte[] bytes = recorded.bytes().clone();
        for (int damage = random.nextInt(4); damage >= 0; damage--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }
        int length = random.nextBoolean() ? bytes.length : random.nextInt(bytes.length);
        isReadOrRefused(recorded.stream(), Arrays.copyOf(bytes, length));
    }

    @Property
    void anyBytesAreReadOrRefused(@ForAll boolean stream, @ForAll byte[] bytes) {
        isReadOrRefused(stream, bytes);
    }

    private static void isReadOrRefused(boolean stream, byte... bytes) {
        try {
            read(new PacketReader(Envelope.PLAIN), stream, bytes);
        } catch (IOException refused) {
            assertThat(refused).isInstanceOfAny(Malformed.class, java.io.EOFException.class);
        } catch (RuntimeException | Error broken) {
            fail("broken by " + java.util.HexFormat.of().formatHex(bytes), broken);
        }
    }

    private static void read(PacketReader reader, boolean stream, byte... bytes) throws IOException {
        if (stream) {
            reader.request(new ByteArrayInputStream(bytes));
        } else {
            reader.datagram(bytes);
        }
    }

    @Provide
    Arbitrary<Recorded> recordings() {
        return Arbitraries.of(Recorded.all());
    }

    @Example
    void aSmallMessageCannotGrowWithoutBound() {
        // A string that is said to have two billion bytes; and one wrapped into itself again and again.
        assertThatThrownBy(() -> new PacketReader(Envelope.PLAIN)
                        .datagram(
                                (byte) 2, (byte) 0x81, (byte) 0xdb, (byte) 0x7f, (byte) 0xff, (byte) 0xff, (byte) 0xff))
                .isInstanceOf(Malformed.class);
        byte[] nested = new byte[0];
        for (int i = 0; i < 20; i++) {
            byte[] outer = new byte[nested.length + 4];
            outer[0] = Type.COMPOUND;
            outer[1] = 1;
            outer[2] = (byte) (nested.length >> 8);
            outer[3] = (byte) nested.length;
            System.arraycopy(nested, 0, outer, 4, nested.length);
            nested = outer;
        }
        byte[] wrapped = nested;
        assertThatThrownBy(() -> new PacketReader(Envelope.PLAIN).datagram(wrapped))
                .isInstanceOf(Malformed.class)
                .hasMessage("wrapped too often");
    }

    @Example
    void aStreamPastTheLimitIsRefused() {
        byte[] endless = ByteBuffer.allocate(9 << 20)
                .put(Type.ENCRYPTED)
                .putInt(Integer.MAX_VALUE)
                .array();
        Envelope withKey = new Envelope("", Optional.of(Encryption.of("A".repeat(32))));

        assertThatThrownBy(() -> new PacketReader(withKey).request(new ByteArrayInputStream(endless)))
                .isInstanceOf(Malformed.class)
                .hasMessage("a stream without an end");
    }
}
