package gossipkit.grading.remote.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CodecTest {

    private static final Codec MESSAGE = Codec.of(GossipMessage.class);
    private static final Codec ACTION = Codec.of(GossipAction.class);
    private static final int BYTES_MAX = 1 << 20;
    private static final MemberId ID = new MemberId("node1");
    private static final Address ADDRESS = new Address("10.0.0.1", 7946);
    private static final MemberUpdate CLAIM =
            new MemberUpdate(ID, MemberState.SUSPECT, Long.MAX_VALUE, ADDRESS, Map.of("role", "leader", "", "\u00e9"));

    private final Encoder frame = new Encoder(BYTES_MAX);

    private Decoder received() throws IOException {
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        new Frames(new ByteArrayInputStream(new byte[0]), pipe, BYTES_MAX).send(frame);
        return new Frames(new ByteArrayInputStream(pipe.toByteArray()), pipe, BYTES_MAX).receive();
    }

    static List<GossipMessage> messages() {
        return List.of(
                new Ping(-1, ID, List.of(CLAIM)),
                new Ack(2, ID, List.of()),
                new PingReq(3, ID, new MemberId("node2"), List.of(CLAIM, CLAIM)),
                new Gossip(List.of(CLAIM)),
                new SyncRequest(ID, List.of(CLAIM)),
                new Sync(List.of()));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void everyMessageComesOutAsItWentIn(GossipMessage message) throws IOException {
        MESSAGE.write(frame, message);
        assertThat(MESSAGE.read(received())).isEqualTo(message);
    }

    @Test
    void everyActionComesOutAsItWentIn() throws IOException {
        List<GossipAction> actions = Arrays.asList(
                new Send(ADDRESS, new Sync(List.of(CLAIM))),
                new ScheduleTimer("", Duration.ofNanos(Long.MAX_VALUE)),
                new MembershipChange(ID, Optional.empty(), MemberState.LEFT),
                new MembershipChange(ID, Optional.of(MemberState.ALIVE), MemberState.DEAD),
                null);
        Lists.write(frame, actions, ACTION::write);
        assertThat(Lists.read(received(), ACTION::read)).isEqualTo(actions);
    }

    @Test
    void beliefsAndSettingsComeOutAsTheyWentIn() throws IOException {
        Member member = new Member(ID, MemberState.DEAD, 7, ADDRESS, Map.of(), Instant.ofEpochSecond(-5, 999));
        Codec.of(Member.class).write(frame, member);
        Codec.of(GossipConfig.class).write(frame, GossipConfig.defaults());
        Decoder received = received();
        assertThat(Codec.of(Member.class).read(received)).isEqualTo(member);
        assertThat(Codec.of(GossipConfig.class).read(received)).isEqualTo(GossipConfig.defaults());
        assertThat(received.hasMore()).isFalse();
    }

    /** What a method returns that gives a set. */
    private interface View {
        Set<String> ids();
    }

    @Test
    void equalSetsAreEqualBytesInWhateverOrderTheyAre() throws IOException, NoSuchMethodException {
        Codec ids = Codec.of(View.class.getDeclaredMethod("ids").getGenericReturnType());
        int start = frame.position();
        ids.write(frame, new LinkedHashSet<>(Arrays.asList("a", null, "bc")));
        byte[] bytes = frame.bytesSince(start);
        Object read = ids.read(received());
        frame.clear();
        ids.write(frame, new LinkedHashSet<>(Arrays.asList("bc", "a", null)));

        assertThat(frame.bytesSince(start)).isEqualTo(bytes);
        assertThat(read).isEqualTo(new HashSet<>(Arrays.asList("a", "bc", null)));
    }

    @Test
    void aSetArgumentKeepsItsOrderAndCannotBeChanged() throws IOException, NoSuchMethodException {
        Codec ids = Codecs.ofArgument(View.class.getDeclaredMethod("ids").getGenericReturnType());
        ids.write(frame, new LinkedHashSet<>(Arrays.asList("bc", null, "a")));
        Set<?> read = (Set<?>) ids.read(received());

        assertThat(read.toArray()).containsExactly("bc", null, "a");
        assertThatThrownBy(read::clear).isInstanceOf(UnsupportedOperationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "node1", "\u00ff", "\u0100", "\ud83d\ude00", "half \ud83d pair", "\u0000"})
    void anyTextComesOutAsItWentIn(String text) throws IOException {
        frame.text(text);
        assertThat(received().text()).isEqualTo(text);
    }

    @Test
    void noLengthIsBelieved() {
        byte[] hugeFrame = {0x7f, -1, -1, -1};
        Frames frames = new Frames(new ByteArrayInputStream(hugeFrame), new ByteArrayOutputStream(), BYTES_MAX);
        assertThatThrownBy(frames::receive).isInstanceOf(IOException.class).hasMessageContaining("2147483647 bytes");
        byte[] hugeText = {Decoder.NARROW, 0x7f, -1, -1, -1};
        assertThatThrownBy(() -> new Decoder(hugeText).text()).isInstanceOf(IOException.class);
        byte[] negative = {Decoder.WIDE, -1, -1, -1, -1};
        assertThatThrownBy(() -> new Decoder(negative).text()).isInstanceOf(IOException.class);
    }

    @Test
    void whateverBytesComeTheyAreReadOrRefused() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(1, 60)];
            random.nextBytes(bytes);
            bytes[0] = (byte) random.nextInt(3);
            try {
                ACTION.read(new Decoder(bytes));
            } catch (IOException | RuntimeException refused) {
                // Nothing else may come of it: no endless loop, no memory set aside.
                assertThat(refused).isNotInstanceOf(ClassCastException.class);
            }
        }
    }

    @Test
    void aListThatDoesNotEndIsCutOff() {
        Iterable<MemberId> endless = () -> new java.util.Iterator<>() {
            @Override
            public boolean hasNext() {
                return true;
            }

            @Override
            public MemberId next() {
                return ID;
            }
        };
        assertThatThrownBy(() -> Lists.write(frame, endless, Codec.of(MemberId.class)::write))
                .isInstanceOf(TooMuch.class);
    }
}
