package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.node.LocalCluster;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeCommandTest {

    private static final String TLS = "../cluster/src/test/resources/tls/";
    private static final InputStream TYPED = System.in;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    /** A node reads what is typed; here that is what the build tells this process. */
    @BeforeEach
    void typeNothing() {
        System.setIn(InputStream.nullInputStream());
    }

    @AfterEach
    void typeAgain() {
        System.setIn(TYPED);
    }

    private int kit(String... arguments) {
        return Kit.commandLine(Equipment.ofKit())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "--bind 127.0.0.1|--bind: not host:port: '127.0.0.1'",
                "--bind 192.0.2.1:7946|--bind: other computers can reach 192.0.2.1:7946; add --open if they may",
                "--http 192.0.2.1:80|--http: other computers can reach 192.0.2.1:80; add --open if they may",
                "--open --bind 0.0.0.0:7946|--bind: others cannot send anything to 0.0.0.0:7946",
                "--join nowhere|--join: not host:port: 'nowhere'",
                "--encrypt short|--encrypt: no key: take 16, 24 or 32 bytes in base64",
                "--tls-cert a.pem|TLS needs all three of --tls-cert, --tls-key and --tls-ca",
                "--tls-cert a.pem --tls-key b --tls-ca c|--tls-cert a.pem: it cannot be read",
                "--chaos|--cluster: 4 to 20 members for --chaos",
                "--cluster 21|--cluster: 1 to 20 members",
                "broadcast|only members of the lab swim can join a real cluster",
                "../../README.md|a node has no sandbox, so it only runs your own class"
            })
    void aMistakeIsExplained(String arguments, String message) {
        assertThat(kit(("node " + arguments).split(" "))).isEqualTo(2);
        assertThat(err.toString()).startsWith("kit: " + message).hasLineCount(1);
    }

    @Test
    void aLabelPastTheLimitIsRefused() {
        assertThat(kit("node", "--label", "x".repeat(256))).isEqualTo(2);
        assertThat(err.toString())
                .isEqualToIgnoringNewLines(
                        "kit: --label: the label has 256 bytes in UTF-8, but memberlist allows at most 255");
    }

    @Test
    @Tag("weekly")
    void aClusterWhereThingsGoWrongAgreesAgain() {
        assertThat(kit(
                        "node",
                        "solution",
                        "--cluster",
                        "4",
                        "--chaos",
                        "--label",
                        "blue",
                        "--tls-cert",
                        TLS + "member.pem",
                        "--tls-key",
                        TLS + "member.key",
                        "--tls-ca",
                        TLS + "ca.pem"))
                .as("%s", out)
                .isZero();
        assertThat(out.toString().lines().skip(1))
                .hasSize(8)
                .anyMatch(line -> line.matches("ok +a stranger tries to join +refused by all.*"))
                .allMatch(line -> line.startsWith("ok "))
                .anyMatch(line -> line.matches("ok +node3 crashes +suspected after .* s, dead to all after .* s"));
    }

    @Test
    void anUntouchedClassSaysWhatItNeedsFirst() throws Exception {
        String address = LocalCluster.freeAddress().toString();
        assertThat(kit("node", "--name", "web-1", "--bind", address)).isEqualTo(1);
        assertThat(out.toString())
                .containsOnlyOnce("your class failed: ")
                .contains("UnsupportedOperationException: TODO 1");
    }
}
