package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.tls.TestCertificates;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.net.Address;
import gossipkit.swim.MemberState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference in a cluster with a real Alertmanager on loopback. */
@Tag("ci")
class AlertmanagerTest {

    private static final String LABEL = "campus-west";

    @TempDir
    private Path folder;

    @Test
    void takesAMemberForAPeer() throws Exception {
        try (Agent alertmanager = start(program());
                TestNode web = new TestNode("web-1", alertmanager.address())) {
            alertmanager.awaitLog("NotifyJoin", "node=web-1");
            web.node().leave();
            alertmanager.awaitLog("NotifyLeave", "node=web-1");
        }
    }

    @Test
    void aMemberWithTheLabelJoinsGossipsAndLeaves() throws Exception {
        try (Agent alertmanager = labelled();
                TestNode web = member(LABEL, alertmanager.address())) {
            alertmanager.awaitLog("NotifyJoin", "node=web-1");
            // Joining used streams. Tags and the goodbye travel in datagrams.
            web.node().tag("role", "db");
            alertmanager.awaitLog("NotifyUpdate", "node=web-1");
            web.node().leave();
            alertmanager.awaitLog("NotifyLeave", "node=web-1");
            assertThat(web.node().counts().refused()).doesNotContainKeys("malformed", "wrong label or key");
        }
    }

    @Test
    void aMemberWithTheLabelIsJoinedAndRefutesASuspicion() throws Exception {
        try (TestNode web = member(LABEL);
                Agent alertmanager = labelled("--cluster.peer=" + web.address())) {
            alertmanager.awaitLog("NotifyJoin", "node=web-1");
            web.node().cut(Set.of(alertmanager.address()));
            alertmanager.awaitLog("Suspect web-1 has failed");
            web.node().cut(Set.of());
            web.awaitReport("web-1: refuted");
        }
    }

    @Test
    void aMissingOrWrongLabelIsNamedAsTheLikelyCause() throws Exception {
        try (Agent alertmanager = labelled();
                TestNode without = member("", alertmanager.address());
                TestNode wrong = member("campus-east", alertmanager.address())) {
            assertThat(without.awaitReport("no view from " + alertmanager.address()))
                    .endsWith("Its cluster probably has a label: give it with --label.");
            assertThat(wrong.awaitReport("no view from " + alertmanager.address()))
                    .endsWith("probably does not have the label \"campus-east\": correct or remove --label.");
            alertmanager.awaitLog("unacceptable label");
        }
    }

    @Test
    void overTlsAMemberJoinsGossipsAndLeaves() throws Exception {
        try (Agent alertmanager = withTls();
                TestNode web = new TestNode("web-1", "member", alertmanager.address())) {
            alertmanager.awaitLog("NotifyJoin", "node=web-1");

            web.node().tag("role", "db");
            alertmanager.awaitLog("NotifyUpdate", "node=web-1");
            web.node().leave();
            alertmanager.awaitLog("NotifyLeave", "node=web-1");
        }
    }

    @Test
    void overTlsAMemberIsJoinedAndGetsAcks() throws Exception {
        try (TestNode web = new TestNode("web-1", "member");
                Agent alertmanager = withTls("--cluster.peer=" + web.address())) {
            alertmanager.awaitLog("NotifyJoin", "node=web-1");

            assertThat(LocalCluster.await(() -> acks(web) > 0)).isPresent();
        }
    }

    @Test
    void aMissingOrRefusedCertificateIsNamed() throws Exception {
        try (Agent alertmanager = withTls();
                TestNode plain = new TestNode("web-1", alertmanager.address());
                TestNode expired = new TestNode("web-2", "expired", alertmanager.address())) {
            assertThat(plain.awaitReport("no view")).contains("it uses TLS");
            assertThat(expired.awaitReport("no view")).contains("--tls-cert");
        }
    }

    /** It sends one Ping a second, so sixty Acks take a minute. */
    @Test
    @Tag("weekly")
    void overTlsAMemberStaysAliveForAMinuteAndSeesADeath() throws Exception {
        try (Agent first = withTls();
                Agent second = withTls("--cluster.peer=" + first.address());
                TestNode web = new TestNode("web-1", "member", first.address())) {
            assertThat(LocalCluster.await(() -> acks(web) >= 60, Duration.ofMinutes(5)))
                    .isPresent();
            assertThat(first.logSoFar())
                    .anyMatch(line -> line.contains("node=web-1"))
                    .noneMatch(line -> line.contains("NotifyLeave"));
            assertThat(web.node().view().others()).hasSize(2);

            second.kill();
            assertThat(LocalCluster.await(() -> web.node().view().members().stream()
                            .anyMatch(
                                    one -> one.address().equals(second.address()) && one.state() == MemberState.DEAD)))
                    .isPresent();
        }
    }

    private static long acks(TestNode node) {
        return node.node().counts().received().getOrDefault("Ack", 0L);
    }

    private Agent withTls(String... more) throws IOException, InterruptedException {
        String own = "cert_file: '%s', key_file: '%s'"
                .formatted(TestCertificates.file("member.pem"), TestCertificates.file("member.key"));
        Path config = Files.writeString(folder.resolve("tls.yml"), """
                tls_server_config: {%1$s, client_ca_file: '%2$s', client_auth_type: RequireAndVerifyClientCert}
                tls_client_config: {%1$s, ca_file: '%2$s'}
                """.formatted(own, TestCertificates.file("ca.pem")));
        List<String> options = new ArrayList<>(List.of(more));
        options.add("--cluster.tls-config=" + config);
        return start(program(), options.toArray(String[]::new));
    }

    private static TestNode member(String label, Address... seeds) throws IOException {
        return new TestNode("web-1", TestNode.REFERENCE, new Envelope(label, Optional.empty()), seeds);
    }

    private static Path program() {
        return Programs.requireIf(Agent.REQUIRED, "alertmanager", "prometheus-alertmanager");
    }

    private Agent labelled(String... more) throws IOException, InterruptedException {
        Path program = program();
        Process help = new ProcessBuilder(program.toString(), "--help")
                .redirectErrorStream(true)
                .start();
        if (!new String(help.getInputStream().readAllBytes(), StandardCharsets.UTF_8).contains("--cluster.label")) {
            Programs.skipWithout("alertmanager with --cluster.label");
        }
        List<String> options = new ArrayList<>(List.of(more));
        options.add("--cluster.label=" + LABEL);
        return start(program, options.toArray(String[]::new));
    }

    private Agent start(Path program, String... more) throws IOException, InterruptedException {
        Path config = Files.writeString(
                folder.resolve("config.yml"), "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        Address address = LocalCluster.freeAddress();
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--config.file=" + config,
                "--storage.path=" + Files.createTempDirectory(folder, "data"),
                "--web.listen-address=" + LocalCluster.freeAddress(),
                "--cluster.listen-address=" + address,
                "--cluster.advertise-address=" + address,
                "--log.level=debug"));
        command.addAll(List.of(more));
        Agent agent = new Agent(address, command);
        // It reports itself first, once its ports are open.
        agent.awaitLog("NotifyJoin");
        return agent;
    }
}
