package gossipkit.grading.cluster.tls;

import static gossipkit.grading.cluster.tls.TestCertificates.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import gossipkit.net.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutualTlsTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static Optional<String> flaw(MutualTls tls) {
        return tls.flaw(InetAddress.getLoopbackAddress(), NOW);
    }

    @ParameterizedTest
    @CsvSource({"member, member", "member, member-traditional", "rsa, rsa", "rsa, rsa-traditional", "ed25519, ed25519"})
    void eachUsualKindOfKeyIsRead(String certificate, String key) {
        assertThat(flaw(MutualTls.read(file(certificate + ".pem"), file(key + ".key"), file("ca.pem"))))
                .isEmpty();
    }

    @Test
    void oneFileThatPowerShellHasJoinedServesForKeyAndCertificate(@TempDir Path folder) throws IOException {
        String both = Files.readString(Path.of(file("member.key"))) + Files.readString(Path.of(file("member.pem")));
        String joined = Files.writeString(
                        folder.resolve("both.pem"), both.replace("\n", "\r\n"), StandardCharsets.UTF_16)
                .toString();

        assertThat(flaw(MutualTls.read(joined, joined, file("ca.pem")))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            member.key | member.key           | ca.pem     | --tls-cert | has no certificate
            member.pem | member.pem           | ca.pem     | --tls-key  | has no private key
            member.pem | foreign.key          | ca.pem     | --tls-key  | does not belong
            member.pem | rsa.key              | ca.pem     | --tls-key  | does not belong
            member.pem | member-encrypted.key | ca.pem     | --tls-key  | has a password
            member.pem | member.key           | member.key | --tls-ca   | has no certificate
            """)
    void aWrongFileIsNamedAndNotShown(String certificate, String key, String authority, String option, String cause)
            throws IOException {
        String secret = Files.readAllLines(Path.of(file(key))).get(1);

        assertThatThrownBy(() -> MutualTls.read(file(certificate), file(key), file(authority)))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith(option)
                .hasMessageContaining(cause)
                .hasMessageNotContaining(secret);
    }

    @Test
    void aKeyInPlaceOfItsFileIsNotShown() throws IOException {
        String key = Files.readString(Path.of(file("member.key")));

        assertThatThrownBy(() -> MutualTls.read(file("member.pem"), key, file("ca.pem")))
                .hasMessage("--tls-key takes the name of a file, not its content");
    }

    @ParameterizedTest
    @CsvSource({"expired, it expired at", "elsewhere, does not name IP:127.0.0.1"})
    void aNodeKnowsWhenOthersWillRefuseIt(String certificate, String words) {
        assertThat(flaw(TestCertificates.of(certificate)).orElseThrow()).contains(words);
    }

    @ParameterizedTest
    @CsvSource({
        "leaf lower upper",
        "leaf root lower upper",
        "leaf upper lower",
        "leaf leaf lower upper lower",
        "root upper lower leaf",
        "leaf lower foreign upper"
    })
    void nodesShakeHandsWithAChainInAnyOrder(String names, @TempDir Path folder) throws Exception {
        StringBuilder chain = new StringBuilder();
        for (String name : names.split(" ")) {
            chain.append(Files.readString(Path.of(file(name + ".pem"))));
        }
        Path joined = Files.writeString(folder.resolve("chain.pem"), chain);
        MutualTls tls = MutualTls.read(joined.toString(), file("leaf.key"), file("root.pem"));

        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            FutureTask<SSLSocket> other = new FutureTask<>(() -> tls.accept(accepted, InputStream.nullInputStream()));
            new Thread(other).start();
            SSLSocket own = tls.connect(client, new Address("127.0.0.1", server.getLocalPort()));

            assertThat(own.getSession().getPeerPrincipal()).hasToString("CN=leaf");
            assertThat(other.get().getSession().getPeerPrincipal()).hasToString("CN=leaf");
        }
    }
}
