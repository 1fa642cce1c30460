package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Encryption;
import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.net.Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The reference among real agents of Serf. Where it is not installed, these tests are skipped; with
 * {@code GOSSIPKIT_AGENTS=required}, they fail.
 */
@Tag("ci")
class RealClusterTest {

    private static final String KEY = "8DOMVeJrVapUv61zEzpgQ6OUwYf5+hO3cU8UH6AnFvw=";

    private static Agent serf(String name, String... more) throws IOException, InterruptedException {
        Programs.requireIf(Agent.REQUIRED, "serf");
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
                TestNode web = new TestNode("web-1", serf.address())) {
            web.awaitReport("serf-1: ALIVE, new");
            serf.awaitLog("EventMemberJoin: web-1");
            web.node().tag("role", "db");
            serf.awaitLog("EventMemberUpdate: web-1");
            web.node().leave();
            serf.awaitLog("EventMemberLeave");
        }
    }

    @Test
    @Tag("weekly")
    void aMemberNoticesThatAnAgentIsGoneAndAgentsThatTheMemberIs() throws Exception {
        try (Agent first = serf("serf-1");
                Agent second = serf("serf-2", "-join=" + first.address())) {
            try (TestNode web = new TestNode("web-1", first.address())) {
                web.awaitReport("serf-2: ALIVE, new");
                second.kill();
                web.awaitReport("serf-2: ALIVE -> SUSPECT");
                web.awaitReport("serf-2: SUSPECT -> DEAD");
            }
            first.awaitLog("EventMemberFailed: web-1");
        }
    }

    @Test
    void anAgentHearsThatASuspectIsAlive() throws Exception {
        try (Agent serf = serf("serf-1");
                TestNode web = new TestNode("web-1", serf.address())) {
            web.awaitReport("serf-1: ALIVE, new");
            web.node().cut(Set.of(serf.address()));
            serf.awaitLog("Suspect web-1 has failed");
            web.node().cut(Set.of());
            web.awaitReport("web-1: refuted, serf-1 said SUSPECT");
        }
    }

    @Test
    void suspectsHearAGoodbyeToo() throws Exception {
        try (Agent serf = serf("serf-1");
                TestNode web = new TestNode("web-1", serf.address())) {
            web.awaitReport("serf-1: ALIVE, new");
            web.node().cut(Set.of(serf.address()));
            web.awaitReport("serf-1: ALIVE -> SUSPECT");
            web.node().cut(Set.of());
            web.node().leave();
            serf.awaitLog("EventMemberLeave");
        }
    }

    @Test
    void anEncryptedClusterOfSerfLetsInWhoHasTheKey() throws Exception {
        try (Agent serf = serf("serf-1", "-encrypt=" + KEY);
                TestNode web = new TestNode(
                        "web-1",
                        TestNode.REFERENCE,
                        new Envelope("", Optional.of(Encryption.of(KEY))),
                        serf.address())) {
            serf.awaitLog("EventMemberJoin: web-1");
            web.awaitReport("serf-1: ALIVE, new");
        }
    }

    @Test
    void aMissingOrWrongKeyIsNamedAsTheCause() throws Exception {
        Envelope another = new Envelope("", Optional.of(Encryption.of("MTIzNDU2Nzg5MDEyMzQ1Ng==")));
        try (Agent serf = serf("serf-1", "-encrypt=" + KEY);
                TestNode without = new TestNode("web-1", serf.address());
                TestNode wrong = new TestNode("web-2", TestNode.REFERENCE, another, serf.address())) {
            assertThat(without.awaitReport("no view")).endsWith("Give the cluster's key with --encrypt.");
            assertThat(wrong.awaitReport("no view")).endsWith("it does not use this node's key. Check --encrypt.");
        }
    }
}
