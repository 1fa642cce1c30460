package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cluster.memberlist.Encryption;
import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.PacketReader;
import gossipkit.grading.cluster.tls.HandshakeDiagnosis;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that cannot join names the likely cause. */
@Timeout(300)
class JoinFailureTest {

    private static final Exchange QUESTION = new Exchange(List.of(), false, Bytes.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            blue |   |      |   | probably has a label: give it with --label | it has no label, but this node has the
            blue | A | red  | A | not have the label "red": correct          | it has the label "red", but this node
                 |   | red  |   | correct or remove --label                  | but this node has no label
                 | A |      |   | Give the cluster's key with --encrypt      | it does not encrypt
                 |   |      | A | Start this node without --encrypt          | it encrypts
            blue | A | blue | B | it does not use this node's key            | it does not use this node's key
            """)
    void bothSidesNameTheOptionThatDiffers(
            String seedLabel, String seedKey, String label, String key, String joinerSays, String seedSays)
            throws Exception {
        try (TestNode seed = new TestNode("seed", TestNode.REFERENCE, envelope(seedLabel, seedKey));
                TestNode joiner = new TestNode("joiner", TestNode.REFERENCE, envelope(label, key), seed.address())) {
            assertThat(joiner.awaitReport("no view from " + seed.address())).contains(joinerSays);
            assertThat(seed.awaitReport("ignoring a sender on ")).contains(seedSays);
            assertThat(seed.node().view().others()).isEmpty();
            assertThat(seed.node().counts().refused()).containsKey("wrong label or key");
        }
    }

    @Test
    void aSeedWhoseClassDoesNotAnswerIsNotTakenForAnotherCluster() throws Exception {
        try (TestNode seed = new TestNode("seed", TestNode.ticking(List::of), Envelope.PLAIN);
                TestNode joiner = new TestNode("joiner", seed.address())) {
            assertThat(joiner.awaitReport("no view")).endsWith("its class did not answer the SyncRequest");
        }
    }

    @Test
    void aClosedPortIsNamed() throws IOException {
        Address closed = LocalCluster.freeAddress();
        assertThatThrownBy(() -> client(Duration.ofMinutes(1)).exchange(closed, QUESTION))
                .hasMessageStartingWith("cannot connect. Check the address");
    }

    @Test
    @Tag("ci")
    void aPortThatStaysSilentIsProbablyNotForGossip() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> client(Duration.ofSeconds(1)).exchange(addressOf(silent), QUESTION))
                    .hasMessageContainingAll("did not answer within 1 s", "gossip port");
        }
    }

    @Test
    @SuppressWarnings("try")
    @Tag("ci")
    void aPortThatIsSilentExceptToAHandshakeUsesTls() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            Future<Exchange> answer = ForkJoinPool.commonPool()
                    .submit(() -> client(Duration.ofSeconds(3)).exchange(addressOf(server), QUESTION));
            try (Socket plain = server.accept();
                    Socket probe = server.accept()) {
                probe.getOutputStream().write(HandshakeDiagnosis.FIRST_BYTE);

                assertThatThrownBy(answer::get).hasMessageContaining("it uses TLS");
            }
        }
    }

    /** The start of an HTTP response, half a view, and an Ack. */
    @ParameterizedTest
    @CsvSource({"485454502f312e31, unknown message type", "0683a5, incomplete", "0280, not a list of members"})
    void aPortThatAnswersSomethingElseIsProbablyNotForGossip(String hex, String cause) throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread server = new Thread(() -> answerOnce(other, HexFormat.of().parseHex(hex)));
            server.start();
            assertThatThrownBy(() -> client(Duration.ofMinutes(1)).exchange(addressOf(other), QUESTION))
                    .hasMessageContainingAll(cause, "gossip port");
            server.join();
        }
    }

    @Test
    void aCauseIsToldOnceAndAgainWhenItChanges() {
        List<String> told = new ArrayList<>();
        PeerWarnings warnings = new PeerWarnings(told::add);
        Address seed = Address.parse("127.0.0.1:7946");
        warnings.exchangeFailed(seed, new IOException("closed"));
        warnings.exchangeFailed(seed, new CompletionException(new IOException("closed")));
        warnings.exchangeFailed(seed, new IllegalStateException());
        assertThat(told)
                .containsExactly(
                        "no view from 127.0.0.1:7946: closed",
                        "no view from 127.0.0.1:7946: java.lang.IllegalStateException");
    }

    private static Envelope envelope(String label, String keyLetter) {
        return new Envelope(
                label == null ? "" : label,
                Optional.ofNullable(keyLetter).map(letter -> Encryption.of(letter.repeat(32))));
    }

    private static ExchangeClient client(Duration timeout) {
        return new ExchangeClient(Envelope.PLAIN, Optional.empty(), new Traffic(), timeout);
    }

    private static Address addressOf(ServerSocket socket) {
        return new Address(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
    }

    private static void answerOnce(ServerSocket server, byte... answer) {
        try (Socket stream = server.accept()) {
            stream.getOutputStream().write(answer);
            stream.shutdownOutput();
            // Closing with unread bytes would reset the connection.
            new PacketReader(Envelope.PLAIN).request(stream.getInputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
