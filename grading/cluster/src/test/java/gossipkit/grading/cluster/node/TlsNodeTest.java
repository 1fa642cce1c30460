package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.memberlist.TlsFrame;
import gossipkit.grading.cluster.tls.TestCertificates;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with mutual TLS, on loopback. */
@Timeout(300)
@Tag("ci")
class TlsNodeTest {

    private static void awaitAck(TestNode node) throws InterruptedException {
        assertThat(LocalCluster.await(() -> node.node().counts().received().containsKey("Ack")))
                .isPresent();
    }

    private static Socket connect(TestNode node) throws IOException {
        return new Socket(node.address().host(), node.address().port());
    }

    @Test
    void membersWithDifferentKindsOfKeysJoinAndAnswerPings() throws Exception {
        try (TestNode seed = new TestNode("seed", "rsa");
                TestNode joiner = new TestNode("joiner", "ed25519", seed.address())) {
            seed.awaitReport("joiner: ALIVE");

            awaitAck(joiner);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expired     | its certificate has expired
            foreign     | it has no certificate, or none from the authority of --tls-ca
            server-only | its certificate has the wrong key usage
            """)
    void aJoinerWithAWrongCertificateGetsNothingInAndBothSayWhy(String certificate, String why) throws Exception {
        try (TestNode seed = new TestNode("seed", "member");
                TestNode joiner = new TestNode("joiner", certificate, seed.address())) {
            assertThat(seed.awaitReport("ignoring a sender on 127.0.0.1")).contains(why);
            assertThat(joiner.awaitReport("no view")).contains("it refuses this node's certificate");
            assertThat(seed.node().counts().received()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expired   | its certificate has expired
            foreign   | its certificate is not from the authority of --tls-ca
            elsewhere | its certificate does not name its IP address
            """)
    void aSeedWithAWrongCertificateIsToldNothing(String certificate, String why) throws Exception {
        try (TestNode seed = new TestNode("seed", certificate);
                TestNode joiner = new TestNode("joiner", "member", seed.address())) {
            assertThat(joiner.awaitReport("no view")).contains(why);
            assertThat(seed.node().counts().received()).isEmpty();
        }
    }

    @Test
    void aPlainJoinerAndASeedWithTlsBothNameTheMismatch() throws Exception {
        try (TestNode seed = new TestNode("seed", "member");
                TestNode joiner = new TestNode("joiner", seed.address())) {
            assertThat(joiner.awaitReport("no view")).contains("it uses TLS");
            assertThat(seed.awaitReport("ignoring a sender")).contains("it does not use TLS");
        }
    }

    @Test
    void aJoinerWithTlsAndAPlainSeedBothNameTheMismatch() throws Exception {
        try (TestNode seed = new TestNode("seed");
                TestNode joiner = new TestNode("joiner", "member", seed.address())) {
            assertThat(joiner.awaitReport("no view")).contains("it does not use TLS");
            assertThat(seed.awaitReport("ignoring a sender")).contains("it uses TLS");
        }
    }

    @Test
    void theStrangerGetsIntoAPlainClusterOnly() throws Exception {
        UncertifiedClient stranger = new UncertifiedClient(Envelope.PLAIN, TestCertificates.of("member"));
        try (TestNode secure = new TestNode("secure", "member");
                TestNode plain = new TestNode("plain")) {
            assertThat(stranger.joins(secure.address())).isFalse();
            assertThat(secure.awaitReport("ignoring a sender")).contains("it has no certificate");
            assertThat(stranger.joins(plain.address())).isTrue();
            plain.awaitReport("stranger: ALIVE");
        }
    }

    @Test
    void silentConnectionsKeepNoMemberOut() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (TestNode seed = new TestNode("seed", "member")) {
            while (silent.size() < 2 * TlsTransport.HANDSHAKES_MAX) {
                silent.add(connect(seed));
            }
            try (TestNode joiner = new TestNode("joiner", "member", seed.address())) {
                awaitAck(joiner);
            }

            assertThat(silent.get(0).getInputStream().read()).isNegative();
        } finally {
            for (Socket connection : silent) {
                connection.close();
            }
        }
    }

    @Test
    void framesForAMemberThatNeverAnswersAreRefusedAndNotKept() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            TlsLink link = new TlsLink(
                    new Address("127.0.0.1", silent.getLocalPort()), TestCertificates.of("member"), new Traffic());

            long refused =
                    IntStream.range(0, 1_000).filter(number -> isRefused(link)).count();
            link.close();

            assertThat(refused).isGreaterThan(500);
        }
    }

    private static boolean isRefused(TlsLink link) {
        try {
            link.send(new TlsFrame(true, "127.0.0.1:1", Bytes.of()));
            return false;
        } catch (IOException tooSlow) {
            return true;
        }
    }

    /** Two gigabytes; a field that is longer than its frame; an unknown kind; a packet without a sender. */
    @ParameterizedTest
    @ValueSource(strings = {"ffffff7f", "020000002205", "020000001002", "020000001001"})
    void aBrokenFrameIsCountedAndHarmsNothing(String hex) throws Exception {
        try (TestNode node = new TestNode("node", "member");
                Socket member = TestCertificates.of("member").connect(connect(node), node.address())) {
            member.getOutputStream().write(HexFormat.of().parseHex(hex));

            assertThat(LocalCluster.await(() -> node.node().counts().refused().containsKey("malformed")))
                    .isPresent();
            assertThat(node.node().failure()).isEmpty();
        }
    }
}
