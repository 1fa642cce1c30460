package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Encryption;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.net.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The reference among real agents of Serf and Alertmanager. Where they are not installed, these tests are skipped; with
 * {@code GOSSIPKIT_AGENTS=required}, they fail.
 */
@Tag("exhaustive")
class RealClusterTest {

    private static final String REQUIRED = "GOSSIPKIT_AGENTS";
    private static final String KEY = "8DOMVeJrVapUv61zEzpgQ6OUwYf5+hO3cU8UH6AnFvw=";

    /** Far more than anything takes, even if the machine does much else. */
    private static final long PATIENCE_SECONDS = 120;

    @TempDir
    private Path folder;

    /** An agent, whose log can be waited for. */
    private static final class Agent implements AutoCloseable {

        private final Process process;
        private final BlockingQueue<String> log = new LinkedBlockingQueue<>();
        private final Address address;

        Agent(Address address, List<String> command) throws IOException {
            this.address = address;
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
            Thread reader = new Thread(() -> process.inputReader().lines().forEach(log::add), "log of " + address);
            reader.setDaemon(true);
            reader.start();
        }

        void awaitLog(String text) throws InterruptedException {
            List<String> others = new ArrayList<>();
            String line = "";
            while (line != null && !line.contains(text)) {
                others.add(line);
                line = log.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
            assertThat(line).as("'%s' in the log: %s", text, others).isNotNull();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    private static Agent serf(String name, String... more) throws IOException, InterruptedException {
        Programs.requireIf(REQUIRED, "serf");
        Address address = LocalCluster.freeAddress();
        List<String> command = new ArrayList<>(List.of(
                "serf", "agent", "-node=" + name, "-bind=" + address, "-rpc-addr=" + LocalCluster.freeAddress()));
        command.addAll(List.of(more));
        Agent agent = new Agent(address, command);
        agent.awaitLog("EventMemberJoin: " + name);
        return agent;
    }

    @Test
    void serfListsAMemberItsTagsAndThatItLeaves() throws Exception {
        try (Agent serf = serf("serf-1");
                TestNode web = new TestNode("web-1", serf.address)) {
            web.awaitReport("serf-1: ALIVE, new");
            serf.awaitLog("EventMemberJoin: web-1");
            web.node().tag("role", "db");
            serf.awaitLog("EventMemberUpdate: web-1");
            web.node().leave();
            serf.awaitLog("EventMemberLeave");
        }
    }

    @Test
    void aMemberNoticesThatAnAgentIsGoneAndAgentsThatTheMemberIs() throws Exception {
        try (Agent first = serf("serf-1");
                Agent second = serf("serf-2", "-join=" + first.address)) {
            try (TestNode web = new TestNode("web-1", first.address)) {
                web.awaitReport("serf-2: ALIVE, new");
                second.process.destroyForcibly();
                web.awaitReport("serf-2: ALIVE -> SUSPECT");
                web.awaitReport("serf-2: SUSPECT -> DEAD");
            }
            first.awaitLog("EventMemberFailed: web-1");
        }
    }

    @Test
    void anAgentHearsThatASuspectIsAlive() throws Exception {
        try (Agent serf = serf("serf-1");
                TestNode web = new TestNode("web-1", serf.address)) {
            web.awaitReport("serf-1: ALIVE, new");
            web.node().cut(Set.of(serf.address));
            serf.awaitLog("Suspect web-1 has failed");
            web.node().cut(Set.of());
            web.awaitReport("web-1: refuted, serf-1 said SUSPECT");
        }
    }

    @Test
    void suspectsHearAGoodbyeToo() throws Exception {
        try (Agent serf = serf("serf-1");
                TestNode web = new TestNode("web-1", serf.address)) {
            web.awaitReport("serf-1: ALIVE, new");
            web.node().cut(Set.of(serf.address));
            web.awaitReport("serf-1: ALIVE -> SUSPECT");
            web.node().cut(Set.of());
            web.node().leave();
            serf.awaitLog("EventMemberLeave");
        }
    }

    @Test
    void anEncryptedClusterOfSerfLetsInWhoHasTheKey() throws Exception {
        try (Agent serf = serf("serf-1", "-encrypt=" + KEY);
                TestNode web =
                        new TestNode("web-1", TestNode.REFERENCE, Optional.of(Encryption.of(KEY)), serf.address)) {
            serf.awaitLog("EventMemberJoin: web-1");
            web.awaitReport("serf-1: ALIVE, new");
        }
    }

    @Test
    void alertmanagerTakesAMemberForAPeer() throws Exception {
        Programs.requireIf(REQUIRED, "prometheus-alertmanager");
        Path config = Files.writeString(
                folder.resolve("config.yml"), "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
        Address address = LocalCluster.freeAddress();
        List<String> command = List.of(
                "prometheus-alertmanager",
                "--config.file=" + config,
                "--storage.path=" + folder.resolve("data"),
                "--web.listen-address=" + LocalCluster.freeAddress(),
                "--cluster.listen-address=" + address,
                "--cluster.advertise-address=" + address,
                "--log.level=debug");
        try (Agent alertmanager = new Agent(address, command)) {
            alertmanager.awaitLog("joined cluster");
            try (TestNode web = new TestNode("web-1", address)) {
                alertmanager.awaitLog("received=NotifyJoin node=web-1");
                web.node().leave();
                alertmanager.awaitLog("received=NotifyLeave node=web-1");
            }
        }
    }
}
